import type { Expr, LocalId } from "../tree/core.ts";
import { stripTypeAnnotations } from "../tree/expr-children.ts";

/** The name of a `def` (a function definition), which is either local or top-level. */
export type DefName =
  | { readonly tag: "local"; readonly id: LocalId }
  | { readonly tag: "global"; readonly package: string; readonly name: string };

/** Describes what a call of a `def` to itself looks like. */
export type SelfCall = {
  readonly callee: DefName;
  /** The number of argument groups of the def. For example, `f(a)(b)` has two. */
  readonly groupCount: number;
  /** The slots of the parameters of all groups. */
  readonly slots: readonly number[];
};

/** Returns the arguments of all groups if the expression calls the def that `selfCall` describes. */
export function findSelfCallArgs(expr: Expr, selfCall: SelfCall): readonly Expr[] | undefined {
  const groups: (readonly Expr[])[] = [];
  let head = stripTypeAnnotations(expr);
  while (head.tag === "apply") {
    groups.unshift(head.args);
    head = stripTypeAnnotations(head.fn);
  }
  return groups.length === selfCall.groupCount && isNamed(head, selfCall.callee)
    ? groups.flat()
    : undefined;
}

function isNamed(expr: Expr, name: DefName): boolean {
  if (name.tag === "local") return expr.tag === "local" && expr.id === name.id;
  return expr.tag === "global" && expr.package === name.package && expr.name === name.name;
}
