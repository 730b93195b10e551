import { isDeepStrictEqual } from "node:util";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { type BenchmarkReport, benchmarkSubjects } from "@receipts/formats/site/benchmark.ts";

type ResultEntry = Pick<BenchmarkReport["figures"][number], "id" | "subject">;

/**
 * Merges a measurement of some parts into an earlier one. Fails where the machines differ, since
 * their figures do not belong on one page. A merge of several commits is never marked clean.
 */
export function mergeResults(
  earlier: BenchmarkReport,
  latest: BenchmarkReport,
): Result<BenchmarkReport, string> {
  if (!isDeepStrictEqual(earlier.machine, latest.machine)) {
    return failure(
      "it was measured on a different machine, or with a different Node or PostgreSQL version",
    );
  }
  const sameCommit = isDeepStrictEqual(earlier.commit, latest.commit);
  return success({
    ...latest,
    startedOn: earlier.startedOn,
    commit:
      latest.commit === null || sameCommit ? latest.commit : { ...latest.commit, clean: false },
    load: { before: earlier.load.before, after: latest.load.after },
    quick: earlier.quick || latest.quick,
    figures: mergeEntries(earlier.figures, latest.figures),
    curves: mergeEntries(earlier.curves, latest.curves),
  });
}

/** Replaces earlier entries by new ones and keeps the rest, subject by subject. */
function mergeEntries<Item extends ResultEntry>(
  before: readonly Item[],
  latest: readonly Item[],
): Item[] {
  const items = new Map([...before, ...latest].map((item) => [item.id, item]));
  return benchmarkSubjects.flatMap((subject) =>
    [...items.values()].filter((item) => item.subject === subject),
  );
}
