import { isDeepStrictEqual } from "node:util";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { type BenchmarkReport, benchmarkSubjects } from "@receipts/formats/site/benchmark.ts";

type ResultEntry = Pick<BenchmarkReport["figures"][number], "id" | "subject">;

/**
 * Merges a report that covers some of the benchmarks into an earlier report. Fails if they come from different
 * machines, because their measurements cannot be shown together. If they come from different commits, the merged
 * report's commit is marked as not clean. If they come from different versions, it names none.
 */
export function mergeResults(
  earlier: BenchmarkReport,
  latest: BenchmarkReport,
): Result<BenchmarkReport, string> {
  if (!isDeepStrictEqual(identifyMachine(earlier), identifyMachine(latest))) {
    return failure(
      "it was measured on a different machine, or with a different Node or PostgreSQL version",
    );
  }
  const sameCommit = isDeepStrictEqual(earlier.commit, latest.commit);
  return success({
    ...latest,
    startedOn: earlier.startedOn,
    version: earlier.version === latest.version ? latest.version : undefined,
    commit:
      latest.commit === null || sameCommit ? latest.commit : { ...latest.commit, clean: false },
    load: { before: earlier.load.before, after: latest.load.after },
    quick: earlier.quick || latest.quick,
    figures: mergeEntries(earlier.figures, latest.figures),
    curves: mergeEntries(earlier.curves, latest.curves),
  });
}

/** Rounds the memory to 0.1 GB, because the kernel reports a few pages more or less after a restart. */
function identifyMachine({ machine }: BenchmarkReport): BenchmarkReport["machine"] {
  return { ...machine, memoryBytes: Math.round(machine.memoryBytes / 1e8) * 1e8 };
}

/** Replaces each earlier entry with the new entry of the same id and keeps the rest. The result is grouped by subject. */
function mergeEntries<Item extends ResultEntry>(
  earlier: readonly Item[],
  latest: readonly Item[],
): Item[] {
  const items = new Map([...earlier, ...latest].map((item) => [item.id, item]));
  return benchmarkSubjects.flatMap((subject) =>
    [...items.values()].filter((item) => item.subject === subject),
  );
}
