import type { Admission } from "@receipts/formats/solver/admission.ts";
import { createVerdictBadge, type Markup } from "@receipts/markup/markup.ts";
import { renderRichText } from "@receipts/markup/rich-text.ts";
import type { AdmissionMessages } from "../i18n/en/admission.ts";

/**
 * Explains why a result is inconclusive. Describes the model drift (a handler's effect that differs from the
 * specification) if there is any, and otherwise why the first inconclusive operation could not be decided.
 */
export function renderInconclusiveReason(
  admission: Pick<Admission, "operations" | "replay">,
  messages: AdmissionMessages,
): Markup {
  const { replay, operations } = admission;
  const first = operations.find(({ verdict }) => verdict === "inconclusive");
  if (first === undefined) return undefined;
  const reason =
    replay.drift === null
      ? messages.explainVerdict(first, admission).flat()
      : messages.replay(replay);
  return [
    createVerdictBadge("inconclusive", messages.verdicts.inconclusive),
    " ",
    renderRichText(reason),
  ];
}
