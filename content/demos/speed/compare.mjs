// Compares each benchmark result with its baseline, and formats the amounts and ratios.

/** Lists a report's measured results. `gain` is above one if our program is ahead, and is the quotient of the printed medians. */
export function listResults({ figures, curves }) {
  return figures
    .filter(({ outcome }) => outcome.status === "measured")
    .flatMap((figure) => listPoints(figure, curves).map((point) => compare(figure, point)));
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

/** Formats a result's gain, as in `0.31` or `2.4`. A tie reads `≈1`, and nothing else is rounded to one. */
export function formatGain({ gain, verdict }) {
  if (verdict === "unclear") return "≈1";
  if (Math.abs(gain - 1) <= 0.005) return gain.toFixed(3);
  return gain > 1 ? formatFactor(gain) : gain.toPrecision(2);
}

/** Lists a figure's own result. The largest point of a curve is such a figure, and stands for the smaller ones too. */
function listPoints({ id, outcome }, curves) {
  const curve = curves.find((each) => id === `${each.id}-${each.series[0].points.at(-1).at}`);
  const smaller = (curve?.series[0].points ?? []).slice(0, -1).flatMap(({ at, value }) => {
    const reference = curve.series[1]?.points.find((point) => point.at === at)?.value;
    if (reference === undefined) return [];
    // A curve does not pair its rounds, so this is the widest range that its quartiles allow.
    const ratio = { low: value.low / reference.high, high: value.high / reference.low };
    return [{ id: `${curve.id}-${at}`, value, reference, ratio, point: { curve: curve.id, at } }];
  });
  return [...smaller, { id, ...outcome }];
}

/** A side wins only if the middle half of the rounds agrees with the medians. */
function compare(figure, { id, value, reference, ratio, point = null }) {
  const [ours, theirs] = [round(value.median), round(reference.median)];
  const gain = figure.better === "more" ? ours / theirs : theirs / ours;
  const roundsAgree = ours > theirs ? ratio.low > 1 : ours < theirs && ratio.high < 1;
  const lead = gain > 1 ? "better" : "worse";
  const verdict = roundsAgree ? lead : "unclear";
  const source = { figure: figure.id, point, rounds: figure.outcome.rounds, value, ratio };
  return { id, ...source, baseline: figure.reference.en, ours, theirs, gain, verdict };
}

function round(amount) {
  return amount >= 100 ? Math.round(amount) : Number(amount.toPrecision(3));
}
