import { printError } from "@receipts/command-line/terminal.ts";
import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import type { ProgressListener } from "./measure.ts";

type Terminal = { readonly isTTY?: boolean; readonly write: (text: string) => unknown };

const eraseLine = "\r\u001b[K";

/**
 * Creates a listener that prints a summary to standard error when each benchmark ends. On a terminal, it also shows
 * the name of the running benchmark in a status line at the bottom.
 */
export function createProgressReporter(
  benchmarkNames: readonly string[],
  print: (line: string) => void = printError,
  terminal: Terminal = process.stderr,
): ProgressListener {
  const width = Math.max(0, ...benchmarkNames.map((benchmarkName) => benchmarkName.length));
  let endedCount = 0;
  const drawStatusLine = (text: string) => {
    if (terminal.isTTY === true) terminal.write(`${eraseLine}${text}`);
  };
  return {
    onStart: (name) => drawStatusLine(`${endedCount} of ${benchmarkNames.length}: ${name}`),
    onEnd(name, figures) {
      endedCount += 1;
      drawStatusLine("");
      print(`${name.padEnd(width)}  ${formatSummary(figures)}`);
    },
  };
}

/**
 * Formats a summary such as `7 figures, 1 target not met`, followed by the reasons for any figures that could not be
 * measured.
 */
function formatSummary(figures: readonly BenchmarkFigure[]): string {
  const outcomes = figures.map(({ outcome }) => outcome);
  const missedTargets = outcomes.filter(
    (outcome) => outcome.status === "measured" && outcome.met === false,
  ).length;
  const reasons = outcomes.flatMap((outcome) =>
    outcome.status === "unavailable" ? [outcome.detail ?? outcome.why] : [],
  );
  return [
    formatCount(figures.length, "figure"),
    ...(missedTargets > 0 ? [`${formatCount(missedTargets, "target")} not met`] : []),
    ...new Set(reasons),
  ].join(", ");
}
