import { printError } from "@receipts/command-line/terminal.ts";
import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import type { ProgressListener } from "./measure.ts";

type Terminal = { readonly isTTY?: boolean; readonly write: (text: string) => unknown };

const eraseLine = "\r\u001b[K";

/**
 * Creates a listener that prints a summary to standard error when each benchmark ends. On a terminal, it also keeps a
 * final status line that names the running benchmark.
 */
export function createProgressReporter(
  benchmarkNames: readonly string[],
  print: (line: string) => void = printError,
  terminal: Terminal = process.stderr,
): ProgressListener {
  const width = Math.max(0, ...benchmarkNames.map((part) => part.length));
  let endedCount = 0;
  const draw = (text: string) => {
    if (terminal.isTTY === true) terminal.write(`${eraseLine}${text}`);
  };
  return {
    started: (name) => draw(`${endedCount} of ${benchmarkNames.length}: ${name}`),
    ended(name, figures) {
      endedCount += 1;
      draw("");
      print(`${name.padEnd(width)}  ${formatSummary(figures)}`);
    },
  };
}

/** Returns `7 figures, 1 target not met`, or the reason why there are none. */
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
