import type { Definition, Fault, RecursionContext, SelfReference } from "./scope.ts";

/** Reports the recursion problems of a def, once all its self-references have been checked. */
export function concludeDefinition(context: RecursionContext, definition: Definition): void {
  const { references, recursion, failed, written } = definition;
  if (failed) return;
  const faults = faultsOf(references);
  for (const { region, data } of faults) context.report(region, reason(data, definition));
  if (recursion === undefined) return;
  const { form, region } = recursion;
  if (references.length === 0) {
    context.report(region, { code: "NoRecursiveCall", form });
    return;
  }
  const inner = references.find(({ tail }) => !tail);
  if (form === "recur" && inner === undefined && faults.length === 0) {
    context.report(region, { code: "TailRecursiveRecur", def: written });
  }
  if (form === "loop" && inner !== undefined && !isOutside(inner)) {
    const data = { code: "LoopRequiresTailRecursion", def: written, call: inner.region } as const;
    context.report(region, data);
  }
}

/** Returns the faults by size, unless all references decrease by stage. Either order suffices. */
function faultsOf(references: readonly SelfReference[]): readonly Fault[] {
  const bySize = references.flatMap((it) => it.bySize ?? []);
  const byStage = references.flatMap((it) => it.byStage ?? []);
  return byStage.length === 0 ? [] : bySize;
}

/** Changes "outside its recur" to "has no recur" for a def without one. */
function reason(data: Fault["data"], { recursion }: Definition): Fault["data"] {
  if (data.code !== "InvalidRecursion" || data.why !== "outside-recur") return data;
  return recursion === undefined ? { ...data, why: "no-recur" } : data;
}

/**
 * Tells whether a reference lies outside the `recur`. That is reported already, so its tail position is
 * not.
 */
function isOutside({ bySize }: SelfReference): boolean {
  return bySize?.data.code === "InvalidRecursion" && bySize.data.why !== "as-value";
}
