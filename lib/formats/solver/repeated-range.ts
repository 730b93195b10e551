import type { AdmissionOperation } from "./admission.ts";

/**
 * Removes `admittedIff`, the range of amounts for which a deferred operation would be admitted, if the reasons for the
 * deferral (`why`) already state the same maximum amount.
 */
export function withoutRepeatedRange(operation: AdmissionOperation): AdmissionOperation {
  if (operation.verdict !== "deferred") return operation;
  const { admittedIff: range, ...rest } = operation;
  if (range === undefined || BigInt(range.amountAtLeast ?? 0) > 0n) return operation;
  const isRepeated =
    BigInt(range.amountAtMost ?? 0) > 0n &&
    operation.why.every(
      (deferralReason) =>
        "bound" in deferralReason &&
        deferralReason.admissibleIf.amountAtMost === range.amountAtMost,
    );
  return isRepeated ? rest : operation;
}
