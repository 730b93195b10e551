import type { CoreBranch, Expr, Guard } from "./core.ts";

/** Returns the direct children of an expression in source order, including those in guards. */
export function getChildren(expr: Expr): readonly Expr[] {
  switch (expr.tag) {
    case "local":
    case "global":
    case "constructor":
    case "literal":
      return [];
    case "lambda":
    case "generic":
      return [expr.body];
    case "annotate":
      return [expr.value];
    case "apply":
      return [expr.fn, ...expr.args];
    case "block":
      return [...expr.bindings.map(({ value }) => value), expr.body];
    case "list":
      return expr.items.map(({ value }) => value);
    case "match":
      return [expr.scrutinee, ...expr.branches.flatMap(getBranchChildren)];
  }
}

function getBranchChildren({ guard, body }: CoreBranch): readonly Expr[] {
  return [...getGuardChildren(guard), body];
}

function getGuardChildren(guard: Guard | undefined): readonly Expr[] {
  if (guard === undefined) return [];
  if (guard.tag === "condition") return [guard.condition];
  return [guard.value, ...getGuardChildren(guard.guard)];
}

/** Returns every expression below and including this one, parents first, in the order of the source. */
export function listExpressions(root: Expr): readonly Expr[] {
  const expressions: Expr[] = [];
  const pending: Expr[] = [root];
  for (let expr = pending.pop(); expr !== undefined; expr = pending.pop()) {
    expressions.push(expr);
    const children = getChildren(expr);
    for (let index = children.length - 1; index >= 0; index -= 1) {
      const child = children[index];
      if (child !== undefined) pending.push(child);
    }
  }
  return expressions;
}

/** Returns an expression without the annotations and quantifiers around it. */
export function stripTypeAnnotations(expr: Expr): Expr {
  let inner = expr;
  while (inner.tag === "annotate" || inner.tag === "generic") {
    inner = inner.tag === "annotate" ? inner.value : inner.body;
  }
  return inner;
}
