import type {
  Admission,
  AdmissionOperation,
  BoundWhyTrace,
  PropertyWhyTrace,
} from "@receipts/formats/solver/admission.ts";
import {
  explainOperation,
  explainOrderDependence,
  formatExcess,
  formatRangeLimits,
  formatReplay,
  formatUnits,
} from "@receipts/formats/solver/admission-messages.ts";
import { joinWithAnd } from "@receipts/formats/text/join-with-and.ts";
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
        "bound" in reason ? [reason.bound, formatExcess(reason)] : [reason.property],
      );
      return messages.map((message) => emphasise(message, [...new Set(boldParts)]));
    }
    case "refused":
      return [emphasise(messages.join(" "), [operation.rule])];
    case "inconclusive":
      return [[strong(operation.reason), ". ", ...messages]];
  }
}

/** Explains a deferral in one sentence: the invariants at risk, the operations in the way, and the amounts that fit. */
export function summarizeDeferral(
  { id, why, admittedIff }: Extract<AdmissionOperation, { readonly verdict: "deferred" }>,
  scale: Admission["scale"],
): RichText {
  const clauses = why.flatMap((trace, index) => [
    index === 0 ? " " : ", and ",
    ...("bound" in trace ? summarizeBound(trace, scale) : summarizeProperty(trace)),
  ]);
  const limits = (admittedIff && formatRangeLimits(admittedIff, scale)) ?? [];
  return [id, ...clauses, limits.length === 0 ? "." : `; ${joinWithAnd(limits)} would fit.`];
}

function summarizeBound(
  { bound, key, shortfall, heldBy }: BoundWhyTrace,
  scale: Admission["scale"],
): RichText {
  const side = heldBy.side === "debits" ? "below its floor" : "over its cap";
  const holders = heldBy.ids === undefined ? `${heldBy.upTo} others` : joinWithAnd(heldBy.ids);
  return [
    `would put ${key} ${side} (`,
    strong(bound),
    `) by ${formatUnits(shortfall, scale)}${heldBy.upTo === 0 ? "" : ` if it ran after ${holders}`}`,
  ];
}

function summarizeProperty({ property, with: others }: PropertyWhyTrace): RichText {
  const context = others.length === 0 ? "on its own" : `in every order with ${joinWithAnd(others)}`;
  return ["violates ", strong(property), ` ${context}`];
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
