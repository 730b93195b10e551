import type {
  Admission,
  AdmissionOperation,
  BoundWhy,
} from "@receipts/formats/solver/admission.ts";
import { boundRefusals, fitsAtEnd } from "./deferred.ts";
import { ledgerOf } from "./ledger.ts";
import { rangeOf } from "./range.ts";

/** Returns the operation with this id, if any, and recomputes the explanation that a compact result omits. */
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
