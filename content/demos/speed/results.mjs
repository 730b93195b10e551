// Reads the published benchmarks, and compares each result with its baseline.
import { readFileSync } from "node:fs";

/** Every measured result. `gain` is above one if our program is ahead, and is the quotient of the printed medians. */
export const results = ["published", "admission"].flatMap((name) => {
  const report = JSON.parse(readFileSync(`../../../bench/results/${name}.json`, "utf8"));
  return report.figures
    .filter(({ outcome }) => outcome.status === "measured")
    .flatMap((figure) => listPoints(figure, report.curves).map((point) => compare(figure, point)));
});

export function getResult(id) {
  const result = results.find((each) => each.id === id);
  if (result === undefined) throw new Error(`${id} was not measured`);
  return result;
}

/** Formats three significant digits, but keeps all digits before the point. */
export function formatAmount(amount) {
  return round(amount).toLocaleString("en-US", { maximumFractionDigits: 6 });
}

/** Formats two significant digits, or three below 1.1, where two would hide the difference or double it. */
export function formatFactor(factor) {
  if (factor < 1.095) return factor.toFixed(2);
  const rounded = Number(factor.toPrecision(2));
  return rounded < 10 ? rounded.toFixed(1) : formatAmount(rounded);
}

/** Lists a figure's own result. The largest point of a curve is such a figure, and stands for the smaller ones too. */
function listPoints({ id, outcome }, curves) {
  const curve = curves.find((each) => id === `${each.id}-${each.series[0].points.at(-1).at}`);
  const smaller = (curve?.series[0].points ?? []).slice(0, -1).flatMap(({ at, value }) => {
    const reference = curve.series[1]?.points.find((point) => point.at === at)?.value;
    return reference === undefined ? [] : [{ id: `${curve.id}-${at}`, value, reference }];
  });
  return [...smaller, { id, ...outcome }];
}

function compare({ unit, better, reference: title }, { id, value, reference }) {
  const [ours, theirs] = [round(value.median), round(reference.median)];
  const gain = better === "more" ? ours / theirs : theirs / ours;
  return { id, unit, baseline: title.en, ours, theirs, gain };
}

function round(amount) {
  return amount >= 100 ? Math.round(amount) : Number(amount.toPrecision(3));
}
