import type { CorePattern, Expr, Guard, LocalId } from "../../tree/core.ts";
import { listExpressions } from "../../tree/expr-children.ts";
import { getPatternLocals } from "../../tree/pattern-children.ts";

/** The construct that gives a local variable its value. Function parameters have no binding site. */
export type BindingSite =
  | { readonly tag: "let"; readonly value: Expr }
  | { readonly tag: "pattern"; readonly scrutinee: Expr; readonly pattern: CorePattern };

/** Returns the binding site of each local in an expression. */
export function findBindingSites(root: Expr): ReadonlyMap<LocalId, BindingSite> {
  const sites = new Map<LocalId, BindingSite>();
  const addPattern = (scrutinee: Expr, pattern: CorePattern): void => {
    for (const { id } of getPatternLocals(pattern))
      sites.set(id, { tag: "pattern", scrutinee, pattern });
  };
  const addGuard = (guard: Guard | undefined): void => {
    if (guard?.tag !== "matches") return;
    addPattern(guard.value, guard.pattern);
    addGuard(guard.guard);
  };
  for (const expr of listExpressions(root)) {
    if (expr.tag === "block") {
      for (const { local, value } of expr.bindings) sites.set(local.id, { tag: "let", value });
    } else if (expr.tag === "match") {
      for (const { pattern, guard } of expr.branches) {
        addPattern(expr.scrutinee, pattern);
        addGuard(guard);
      }
    }
  }
  return sites;
}
