import { type BenchmarkReport, benchmarkSubjects } from "@receipts/formats/site/benchmark.ts";
import { failBuild } from "./fail-build.ts";

export const publishedFile = "bench/results/published.json";

/** The recorded run's output. A rerun fails if the file differs from the accepted one. */
export const recordedFile = "bench/results/admission.json";

/**
 * Combines the two result files into one report, whose dates cover both. If they come from different commits, its
 * commit is marked as not clean. Fails the build unless they name the same machine and version.
 */
export function combineReports(
  published: BenchmarkReport,
  recorded: BenchmarkReport,
): BenchmarkReport {
  checkConditions(published, recorded);
  const first = published.startedOn <= recorded.startedOn ? published : recorded;
  const last = published.finishedOn >= recorded.finishedOn ? published : recorded;
  const { commit } = published;
  const isCleanToo = recorded.commit?.sha === commit?.sha && recorded.commit?.clean === true;
  const figures = [...published.figures, ...recorded.figures];
  return {
    ...published,
    startedOn: first.startedOn,
    finishedOn: last.finishedOn,
    commit: commit && { ...commit, clean: commit.clean && isCleanToo },
    load: { before: first.load.before, after: last.load.after },
    quick: published.quick || recorded.quick,
    figures: benchmarkSubjects.flatMap((subject) => figures.filter((it) => it.subject === subject)),
    curves: [...published.curves, ...recorded.curves],
  };
}

function checkConditions(published: BenchmarkReport, recorded: BenchmarkReport): void {
  const others = new Map(listConditions(recorded));
  const differences = listConditions(published)
    .filter(([name, value]) => value !== others.get(name))
    .map(([name, value]) => `${name} is "${value}" here and "${others.get(name)}" there`);
  if (differences.length === 0) return;
  failBuild(
    publishedFile,
    `names a different machine or version than ${recordedFile}: ${differences.join("; ")}. ` +
      "Measure both files on one machine, as bench/README.md describes.",
  );
}

/** Rounds the memory to 0.1 GB, because the kernel reports a few pages more or less after a restart. */
function listConditions({ machine, version }: BenchmarkReport) {
  const { memoryBytes, ...rest } = machine;
  return Object.entries({ ...rest, memory: `${(memoryBytes / 1e9).toFixed(1)} GB`, version });
}
