/** The time that a worker spent on a test file, with its imports and hooks. */
export type FileTime = {
  /** The path, relative to the repository. */
  readonly file: string;
  readonly durationMs: number;
};

/** The report lists only this many files. */
const listedFilesMax = 20;

/** Formats the total time of each directory and the slowest files, slowest first. */
export function formatTestTimes(times: readonly FileTime[]): readonly string[] {
  const totalMs = sumDurations(times);
  const formatRow = ({ file, durationMs }: FileTime) => {
    const seconds = `${Math.round(durationMs / 1000)} s`;
    const share = `${Math.round((100 * durationMs) / (totalMs || 1))}%`;
    return `${seconds.padStart(8)}${share.padStart(6)}  ${file}`;
  };
  const directories = [...Map.groupBy(times, ({ file }) => getDirectory(file))].map(
    ([directory, files]) => ({ file: directory, durationMs: sumDurations(files) }),
  );
  return [
    "Time by directory (files run side by side, so the sum exceeds the elapsed time):",
    ...sortSlowestFirst(directories).map(formatRow),
    "Slowest files:",
    ...sortSlowestFirst(times).slice(0, listedFilesMax).map(formatRow),
  ];
}

/** Returns the top-level directory, or its subdirectory for `tests/`, whose subdirectories have separate subjects. */
function getDirectory(file: string): string {
  const depth = file.startsWith("tests/") ? 2 : 1;
  return `${file.split("/", depth).join("/")}/`;
}

function sumDurations(times: readonly FileTime[]): number {
  return times.reduce((sum, { durationMs }) => sum + durationMs, 0);
}

function sortSlowestFirst(times: readonly FileTime[]): readonly FileTime[] {
  return times.toSorted((a, b) => b.durationMs - a.durationMs);
}
