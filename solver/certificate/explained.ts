import type { Admission, AdmissionOperation, BoundWhy } from "@receipts/formats/admission.ts";
import { boundRefusals, fitsAtEnd } from "./deferred.ts";
import { ledgerOf } from "./ledger.ts";
import { rangeOf } from "./range.ts";

/**
 * An operation with all that is known of it. Where a short result only says that a bound left it out, the reasons
 * are added up from the numbers that it holds, as a certificate adds them up. Undefined where there is none of this id.
 */
export function explained(admission: Admission, id: string): AdmissionOperation | undefined {
  const at = admission.operations.findIndex((each) => each.id === id);
  const operation = admission.operations[at];
  if (operation?.verdict !== "deferred" || operation.why.length > 0) return operation;
  const ledger = ledgerOf(admission, () => undefined);
  return {
    ...operation,
    why: boundRefusals(ledger, operation, at) as BoundWhy[],
    admittedIff: rangeOf(ledger, operation, at),
    fitsAfterWrite: operation.effects.every(({ key, delta }) => fitsAtEnd(ledger, key, delta)),
  };
}
