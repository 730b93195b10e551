import type {
  Admission,
  AdmissionOperation,
  BoundWhyTrace,
} from "@receipts/formats/solver/admission.ts";

/** A bound that defers an operation, with the holders: the admitted operations that took the bound's headroom. */
export type Obstacle = { readonly trace: BoundWhyTrace; readonly holders: readonly string[] };

/**
 * Returns the operation that the reader chose. If the batch has no such operation, returns the one that shows the most
 * about the result.
 */
export function selectOperation(
  { operations, replay }: Pick<Admission, "operations" | "replay">,
  chosenId: string | undefined,
): AdmissionOperation | undefined {
  return (
    operations.find(({ id }) => id === chosenId) ??
    operations.find(({ id }) => id === replay.drift?.id) ??
    operations.find(({ verdict }) => verdict === "inconclusive") ??
    operations.find((it) => it.verdict === "deferred" && it.why.some((why) => "property" in why)) ??
    operations.find(({ verdict }) => verdict === "deferred") ??
    operations[0]
  );
}

/**
 * Lists the bounds that defer an operation. A why-trace names its holders only if there are few, so they are read from
 * the key. Operations that were admitted after the deferral come later in the key's list, and are not holders.
 */
export function listObstacles(
  { keys }: Pick<Admission, "keys">,
  operation: AdmissionOperation | undefined,
): readonly Obstacle[] {
  if (operation?.verdict !== "deferred") return [];
  return operation.why.flatMap((trace) => {
    if (!("bound" in trace)) return [];
    const { side, upTo, ids = [] } = trace.heldBy;
    // A page gets only the first keys of a large result.
    const reservations = keys.find(({ key }) => key === trace.key)?.[side];
    return [{ trace, holders: reservations?.slice(0, upTo).map(({ id }) => id) ?? ids }];
  });
}
