import type { Expr, LocalId } from "../tree/core.ts";
import { withoutTypes } from "../tree/expr-children.ts";

export type DefName =
  | { readonly tag: "local"; readonly id: LocalId }
  | { readonly tag: "global"; readonly package: string; readonly name: string };

export type SelfCall = {
  readonly head: DefName;
  /** How many argument groups the def has. */
  readonly groups: number;
  /** The slots of the parameters of all groups. */
  readonly slots: readonly number[];
};

/** Returns the arguments of all groups when the expression calls the def that `tail` describes. */
export function findSelfCallArgs(expr: Expr, tail: SelfCall): readonly Expr[] | undefined {
  const groups: (readonly Expr[])[] = [];
  let head = withoutTypes(expr);
  while (head.tag === "apply") {
    groups.unshift(head.args);
    head = withoutTypes(head.fn);
  }
  return groups.length === tail.groups && isNamed(head, tail.head) ? groups.flat() : undefined;
}

function isNamed(expr: Expr, name: DefName): boolean {
  if (name.tag === "local") return expr.tag === "local" && expr.id === name.id;
  return expr.tag === "global" && expr.package === name.package && expr.name === name.name;
}
