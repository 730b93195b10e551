import type { RecordingSummary } from "receipts/presentation/runs.ts";
import type { OutputLineMessages } from "../i18n/en/output-line.ts";

/** Says that a number was measured once, when, and whether the measurement's inputs have changed since. */
export function formatRecordingNote(
  { date, changedCount }: RecordingSummary,
  messages: OutputLineMessages,
): string {
  const measured = messages.measuredOnce(date);
  if (changedCount === undefined) return measured;
  const changes =
    changedCount === 0 ? messages.unchangedSince : messages.changedSince(changedCount);
  return `${measured}${messages.sentenceSeparator}${changes}`;
}
