import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import {
  explainOperation,
  explainOrderDependence,
  formatReplay,
} from "@receipts/formats/solver/admission-messages.ts";
import { emphasise, type RichText, strong } from "../rich-text.ts";

/**
 * Explains why an operation was not admitted, in the messages that the command line prints. Returns none for an
 * admitted one.
 */
export function explainVerdict(
  operation: AdmissionOperation,
  admission: Pick<Admission, "replay">,
): readonly RichText[] {
  const messages = explainOperation(operation, admission);
  switch (operation.verdict) {
    case "admitted":
      return [];
    case "deferred": {
      const parts = operation.why.flatMap((reason) =>
        "bound" in reason ? [reason.bound, `${reason.shortfall} short`] : [reason.property],
      );
      return messages.map((message) => emphasise(message, [...new Set(parts)]));
    }
    case "refused":
      return [emphasise(messages.join(" "), [operation.rule])];
    case "inconclusive":
      return [[strong(operation.reason), ". ", ...messages]];
  }
}

/** Returns what the replay found, in the sentence that the command line prints. */
export function describeReplay(replay: Admission["replay"]): RichText {
  const { drift } = replay;
  const parts = drift === null ? [] : ["Model drift", drift.id ?? "", drift.key];
  return emphasise(formatReplay(replay), parts);
}

/** Returns a sentence for each key on which the order of the batch matters. */
export function describeIndependence({ keys }: Pick<Admission, "keys">): readonly RichText[] {
  return explainOrderDependence({ keys }).map((message) => [message]);
}
