import type { MeasuredRow } from "../data/benchmark-page.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";

/** The class that colours each verdict. */
export const verdictClasses = { better: "win", worse: "loss", unclear: "tie" } as const;

/**
 * Words a result's ratio, as in `2.5× faster`, `2.5× larger` or `no clear difference`. A comparison of a program with
 * itself reads `0.4× the baseline`.
 */
export function formatVerdict(
  { outcome: { verdict, ratio, isSelfComparison }, unit }: Pick<MeasuredRow, "outcome" | "unit">,
  messages: BenchmarkMessages,
): string {
  if (verdict === "unclear") return messages.noClearDifference;
  const times = messages.times(ratio);
  if (isSelfComparison) return messages.ofBaseline(times);
  const isBetter = verdict === "better";
  if (unit === "kB" || unit === "MB") return (isBetter ? messages.smaller : messages.larger)(times);
  return (isBetter ? messages.faster : messages.slower)(times);
}
