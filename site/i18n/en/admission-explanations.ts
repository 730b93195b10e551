import { explainUndecided } from "@receipts/astro/views/admission/english.ts";
import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import {
  explainOperation,
  explainOrderDependence,
  formatExcess,
  formatReplay,
} from "@receipts/formats/solver/admission-messages.ts";
import { emphasise, type RichText } from "@receipts/markup/rich-text.ts";

/**
 * Explains why an operation was not admitted, using the same messages as the CLI. Returns an empty array for an
 * admitted operation.
 */
export function explainVerdict(
  operation: AdmissionOperation,
  admission: Pick<Admission, "replay">,
): readonly RichText[] {
  switch (operation.verdict) {
    case "admitted":
      return [];
    case "deferred": {
      const boldParts = operation.why.flatMap((reason) =>
        "bound" in reason ? [reason.bound, formatExcess(reason)] : [reason.property],
      );
      return explainOperation(operation, admission).map((message) =>
        emphasise(message, [...new Set(boldParts)]),
      );
    }
    default:
      return explainUndecided(operation, admission);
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
