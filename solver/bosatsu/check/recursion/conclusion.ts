import type { Definition, RecursionContext, RecursionError, SelfReference } from "./scope.ts";

/** Reports the recursion problems of a def, once all its self-references have been checked. */
export function concludeDefinition(context: RecursionContext, definition: Definition): void {
  const { references, recursion, failed, written } = definition;
  if (failed) return;
  const errors = selectErrors(references);
  for (const { region, data } of errors) context.report(region, refineReason(data, definition));
  if (recursion === undefined) return;
  const { form, region } = recursion;
  if (references.length === 0) {
    context.report(region, { code: "NoRecursiveCall", form });
    return;
  }
  const nonTailCall = references.find(({ tail }) => !tail);
  if (form === "recur" && nonTailCall === undefined && errors.length === 0) {
    context.report(region, { code: "TailRecursiveRecur", def: written });
  }
  if (form === "loop" && nonTailCall !== undefined && !isOutside(nonTailCall)) {
    const data = {
      code: "LoopRequiresTailRecursion",
      def: written,
      call: nonTailCall.region,
    } as const;
    context.report(region, data);
  }
}

/** Returns the errors under the size order, unless all references decrease by stage. Either order suffices. */
function selectErrors(references: readonly SelfReference[]): readonly RecursionError[] {
  const bySize = references.flatMap((it) => it.bySize ?? []);
  const byStage = references.flatMap((it) => it.byStage ?? []);
  return byStage.length === 0 ? [] : bySize;
}

/** Changes "outside its recur" to "has no recur" for a def without one. */
function refineReason(
  data: RecursionError["data"],
  { recursion }: Definition,
): RecursionError["data"] {
  if (data.code !== "InvalidRecursion" || data.why !== "outside-recur") return data;
  return recursion === undefined ? { ...data, why: "no-recur" } : data;
}

/**
 * Returns whether a reference lies outside the `recur`. Such a reference is already an error, so it is not reported
 * again as a non-tail call.
 */
function isOutside({ bySize }: SelfReference): boolean {
  return bySize?.data.code === "InvalidRecursion" && bySize.data.why !== "as-value";
}
