import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import {
  explainOperation,
  explainOrderDependence,
  formatReplay,
} from "@receipts/formats/solver/admission-messages.ts";
import { emphasise, type RichText, strong } from "../rich-text.ts";

/**
 * Explains why an operation was not admitted, using the same messages as the CLI. Returns an empty array for an
 * admitted operation.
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
      const boldParts = operation.why.flatMap((reason) =>
        "bound" in reason ? [reason.bound, `${reason.shortfall} short`] : [reason.property],
      );
      return messages.map((message) => emphasise(message, [...new Set(boldParts)]));
    }
    case "refused":
      return [emphasise(messages.join(" "), [operation.rule])];
    case "inconclusive":
      return [[strong(operation.reason), ". ", ...messages]];
  }
}

/**
 * Describes the result of replaying the admitted operations through the real handlers, using the same message as the
 * CLI.
 */
export function describeReplay(replay: Admission["replay"]): RichText {
  const { drift } = replay;
  const boldParts = drift === null ? [] : ["Model drift", drift.id ?? "", drift.key];
  return emphasise(formatReplay(replay), boldParts);
}

/** Returns one sentence for each key whose outcome depends on the order of the operations in the batch. */
export function describeIndependence({ keys }: Pick<Admission, "keys">): readonly RichText[] {
  return explainOrderDependence({ keys }).map((message) => [message]);
}
