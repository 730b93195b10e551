import type { BenchmarkFigure, BenchmarkSpread } from "@receipts/formats/site/benchmark.ts";
import { formatFactor, formatMeasurement } from "@receipts/formats/site/benchmark-format.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";

// A gain says how many times better than its baseline a result is. It is below one for a loss.

type Unit = BenchmarkFigure["unit"];

/** Formats a gain with its direction, as in `2.5× faster` or `2.5× slower`. A size is smaller or larger. */
export function formatGain(gain: number, messages: BenchmarkMessages, unit?: Unit): string {
  if (isTie(gain)) return messages.equal;
  return getDirection(gain, messages, unit)(messages.times(formatFactor(gain)));
}

/** Returns whether a gain rounds to one, and is thus neither a win nor a loss. */
export function isTie(gain: number): boolean {
  return Number(formatFactor(gain)) === 1;
}

/** Formats the quartiles of a gain. If they have the same direction, it is named once. */
export function formatGainRange(
  { low, high }: BenchmarkSpread,
  messages: BenchmarkMessages,
  unit: Unit,
): string {
  if (low < 1 && high >= 1)
    return messages.range(formatGain(low, messages, unit), formatGain(high, messages, unit));
  const [near, far] = low >= 1 ? [low, high] : [high, low];
  const format = (gain: number) => messages.times(formatFactor(gain));
  const text =
    format(near) === format(far) ? format(far) : messages.range(format(near), format(far));
  return getDirection(low, messages, unit)(text);
}

/** Formats a round gain for an axis, as in `2× slower`, `1×` or `10× faster`. */
export function formatGainTick(gain: number, messages: BenchmarkMessages): string {
  const text = messages.times(formatMeasurement(Math.max(gain, 1 / gain)));
  return gain === 1 ? text : getDirection(gain, messages)(text);
}

function getDirection(gain: number, messages: BenchmarkMessages, unit?: Unit) {
  if (unit === "kB" || unit === "MB") return gain >= 1 ? messages.smaller : messages.larger;
  return gain >= 1 ? messages.faster : messages.slower;
}
