import type {
  Admission,
  AdmissionOperation,
  BoundWhyTrace,
} from "@receipts/formats/solver/admission.ts";
import { computeBoundViolations, fitsFinalBalance } from "./deferred.ts";
import { indexResult } from "./indexed-result.ts";
import { computeAdmittedRange } from "./range.ts";

/** Returns the operation with this id, if any, and recomputes the explanation that a compact result omits. */
export function findExplainedOperation(
  admission: Admission,
  id: string,
): AdmissionOperation | undefined {
  const index = admission.operations.findIndex((each) => each.id === id);
  const operation = admission.operations[index];
  if (operation?.verdict !== "deferred" || operation.why.length > 0) return operation;
  const indexed = indexResult(admission, () => undefined);
  return {
    ...operation,
    why: computeBoundViolations(indexed, operation, index) as BoundWhyTrace[],
    admittedIff: computeAdmittedRange(indexed, operation, index),
    fitsAfterWrite: operation.effects.every(({ key, delta }) =>
      fitsFinalBalance(indexed, key, delta),
    ),
  };
}
