import { isDeepStrictEqual } from "node:util";
import { type Benchmark, benchmarkSubjects } from "@receipts/formats/site/benchmark.ts";

type Named = Pick<Benchmark["figures"][number], "id" | "subject">;

/**
 * Merges a measurement of some parts into an earlier one. Returns a message where the machines differ, since
 * their figures do not belong on one page. A merge of several commits is never marked clean.
 */
export function onto(earlier: Benchmark, now: Benchmark): Benchmark | string {
  if (!isDeepStrictEqual(earlier.machine, now.machine)) {
    return "it was measured on a different machine, or with a different Node or PostgreSQL version";
  }
  const sameCommit = isDeepStrictEqual(earlier.commit, now.commit);
  return {
    ...now,
    startedOn: earlier.startedOn,
    commit: now.commit === null || sameCommit ? now.commit : { ...now.commit, clean: false },
    load: { before: earlier.load.before, after: now.load.after },
    quick: earlier.quick || now.quick,
    figures: joined(earlier.figures, now.figures),
    curves: joined(earlier.curves, now.curves),
  };
}

/** Replaces earlier entries by new ones and keeps the rest, subject by subject. */
function joined<Item extends Named>(before: readonly Item[], now: readonly Item[]): Item[] {
  const items = new Map([...before, ...now].map((item) => [item.id, item]));
  return benchmarkSubjects.flatMap((subject) =>
    [...items.values()].filter((item) => item.subject === subject),
  );
}
