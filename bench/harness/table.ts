import { type BenchmarkFigure, countTargets } from "@receipts/formats/site/benchmark.ts";
import {
  formatRatio,
  formatTarget,
  formatWithUnit,
  isCountUnit,
} from "@receipts/formats/site/benchmark-format.ts";

/** Formats the figures (measured quantities) as a table for a terminal. A figure's `reference` is its baseline. */
export function formatFigureTable(figures: readonly BenchmarkFigure[]): string {
  const lines = [
    ["figure", "measured", "baseline", "ratio per round", "target", ""],
    ...figures.map((figure) => [figure.title.en, ...formatCells(figure)]),
  ];
  const widths = (lines[0] ?? []).map((_, column) =>
    Math.max(...lines.map((line) => line[column]?.length ?? 0)),
  );
  return lines
    .map((line) =>
      line
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join("  ")
        .trimEnd(),
    )
    .join("\n");
}

/** Returns a line such as `35 of 40 targets met, 3 not met, 2 not measured`. */
export function formatTally(figures: readonly BenchmarkFigure[]): string {
  const { met, missed, absent } = countTargets(figures);
  const total = met + missed + absent;
  return `${met} of ${total} targets met, ${missed} not met, ${absent} not measured`;
}

function formatCells({ unit, outcome, better, target }: BenchmarkFigure): readonly string[] {
  const targetText = target === null ? "" : formatTarget(target, { better, unit });
  if (outcome.status === "unavailable") {
    const { why: reason, detail } = outcome;
    return ["unavailable", detail === null ? reason : `${reason}: ${detail}`, "", targetText, ""];
  }
  const { value, reference, ratio, met } = outcome;
  const spread = `${formatRatio(ratio.median)} (${formatRatio(ratio.low)} to ${formatRatio(ratio.high)})`;
  const verdict = { true: "met", false: "NOT MET", null: "" }[`${met}`] ?? "";
  return [
    formatWithUnit(unit, value.median),
    formatWithUnit(unit, reference.median),
    isCountUnit(unit) ? "" : spread,
    targetText,
    verdict,
  ];
}
