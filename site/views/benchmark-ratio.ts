import type { BenchmarkFigure, BenchmarkMeasurement } from "@receipts/formats/site/benchmark.ts";
import {
  compareWithBaseline,
  formatFactor,
  formatMeasurement,
} from "@receipts/formats/site/benchmark-format.ts";
import { isSelfComparison } from "../data/benchmark-headlines.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";

// A gain says how many times better than its baseline a result is. It is below one for a loss.

type Unit = BenchmarkFigure["unit"];

/** The class that colours each verdict. */
export const verdictClasses = { better: "win", worse: "loss", unclear: "tie" } as const;

/**
 * Formats the quotient of a result and its baseline, as in `2.5× faster`, `2.5× larger` or `no clear difference`. A
 * comparison of a program with itself reads `0.4× the baseline`.
 */
export function formatVerdict(
  measurement: BenchmarkMeasurement,
  figure: BenchmarkFigure,
  messages: BenchmarkMessages,
): string {
  const { factor, verdict } = compareWithBaseline(measurement, figure.better);
  if (verdict === "unclear") return messages.noClearDifference;
  if (!isSelfComparison(figure))
    return formatGain(verdict === "better" ? factor : 1 / factor, messages, figure.unit);
  const isAbove = measurement.value.median > measurement.reference.median;
  return messages.ofBaseline(formatMultiple(isAbove ? factor : 1 / factor, messages));
}

/** Formats a gain with its direction, as in `2.5× faster` or `2.5× slower`. A size is smaller or larger. */
export function formatGain(gain: number, messages: BenchmarkMessages, unit?: Unit): string {
  return getDirection(gain, messages, unit)(messages.times(formatFactor(gain)));
}

/** Formats a round gain for an axis, as in `2× slower`, `1×` or `10× faster`. */
export function formatGainTick(gain: number, messages: BenchmarkMessages): string {
  const text = messages.times(formatMeasurement(Math.max(gain, 1 / gain)));
  return gain === 1 ? text : getDirection(gain, messages)(text);
}

/** Formats a ratio without a direction, as in `0.29×` or `1.6×`. */
function formatMultiple(ratio: number, messages: BenchmarkMessages): string {
  return messages.times(ratio < 1 ? ratio.toPrecision(2) : formatFactor(ratio));
}

function getDirection(gain: number, messages: BenchmarkMessages, unit?: Unit) {
  if (unit === "kB" || unit === "MB") return gain >= 1 ? messages.smaller : messages.larger;
  return gain >= 1 ? messages.faster : messages.slower;
}
