import type { AdmissionOperation } from "./admission.ts";

/** Removes a deferred operation's admissible range if one of its bounds already states the same maximum. */
export function withoutRepeatedRange(operation: AdmissionOperation): AdmissionOperation {
  if (operation.verdict !== "deferred") return operation;
  const { admittedIff: range, ...rest } = operation;
  if (range === undefined || BigInt(range.amountAtLeast ?? 0) > 0n) return operation;
  const isRepeated =
    BigInt(range.amountAtMost ?? 0) > 0n &&
    operation.why.every(
      (why) => "bound" in why && why.admissibleIf.amountAtMost === range.amountAtMost,
    );
  return isRepeated ? rest : operation;
}
