import type { Definition, RecursionContext, RecursionError, SelfReference } from "./scope.ts";

/** Reports the recursion problems of a def, once all its self-references have been checked. */
export function reportDefinitionProblems(context: RecursionContext, definition: Definition): void {
  const { references, recursion, failed, sourceName } = definition;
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
    context.report(region, { code: "TailRecursiveRecur", def: sourceName });
  }
  if (form === "loop" && nonTailCall !== undefined && !isOutsideRecur(nonTailCall)) {
    const data = {
      code: "LoopRequiresTailRecursion",
      def: sourceName,
      call: nonTailCall.region,
    } as const;
    context.report(region, data);
  }
}

/**
 * Returns the errors to report. Termination may be shown by either of two orders: size (`structural.ts`) or stage
 * (`continuation.ts`). If every self-reference decreases by stage there are no errors; otherwise those of the size
 * order are returned.
 */
function selectErrors(references: readonly SelfReference[]): readonly RecursionError[] {
  const bySize = references.flatMap((it) => it.bySize ?? []);
  const byStage = references.flatMap((it) => it.byStage ?? []);
  return byStage.length === 0 ? [] : bySize;
}

/** Changes the error's reason from `outside-recur` to `no-recur` if the def contains no `recur` at all. */
function refineReason(
  data: RecursionError["data"],
  { recursion }: Definition,
): RecursionError["data"] {
  if (data.code !== "InvalidRecursion" || data.reason !== "outside-recur") return data;
  return recursion === undefined ? { ...data, reason: "no-recur" } : data;
}

/**
 * Returns whether a reference lies outside the `recur`. Such a reference is already an error, so it is not reported
 * again as a non-tail call.
 */
function isOutsideRecur({ bySize }: SelfReference): boolean {
  return bySize?.data.code === "InvalidRecursion" && bySize.data.reason !== "as-value";
}
