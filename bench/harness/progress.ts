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
  parts: readonly string[],
  print: (line: string) => void = printError,
  terminal: Terminal = process.stderr,
): ProgressListener {
  const width = Math.max(0, ...parts.map((part) => part.length));
  let ended = 0;
  const draw = (text: string) => {
    if (terminal.isTTY === true) terminal.write(`${eraseLine}${text}`);
  };
  return {
    started: (name) => draw(`${ended} of ${parts.length}: ${name}`),
    ended(name, figures) {
      ended += 1;
      draw("");
      print(`${name.padEnd(width)}  ${formatSummary(figures)}`);
    },
  };
}

/** Returns `7 figures, 1 target not met`, or the reason why there are none. */
function formatSummary(figures: readonly BenchmarkFigure[]): string {
  const outcomes = figures.map(({ outcome }) => outcome);
  const missed = outcomes.filter((it) => it.status === "measured" && it.met === false).length;
  const reasons = outcomes.flatMap((it) =>
    it.status === "unavailable" ? [it.detail ?? it.why] : [],
  );
  return [
    formatCount(figures.length, "figure"),
    ...(missed > 0 ? [`${formatCount(missed, "target")} not met`] : []),
    ...new Set(reasons),
  ].join(", ");
}
