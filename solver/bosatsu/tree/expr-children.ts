import type { CoreBranch, Expr, Guard } from "./core.ts";

/** Returns the direct parts of an expression, in the order of the source; guards included. */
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
      return [expr.scrutinee, ...expr.branches.flatMap(branchParts)];
  }
}

function branchParts({ guard, body }: CoreBranch): readonly Expr[] {
  return [...guardParts(guard), body];
}

function guardParts(guard: Guard | undefined): readonly Expr[] {
  if (guard === undefined) return [];
  if (guard.tag === "condition") return [guard.condition];
  return [guard.value, ...guardParts(guard.guard)];
}

/** Returns every expression below and including this one, parents first, in the order of the source. */
export function listExpressions(root: Expr): readonly Expr[] {
  const found: Expr[] = [];
  const open: Expr[] = [root];
  for (let expr = open.pop(); expr !== undefined; expr = open.pop()) {
    found.push(expr);
    const children = getChildren(expr);
    for (let at = children.length - 1; at >= 0; at -= 1) {
      const child = children[at];
      if (child !== undefined) open.push(child);
    }
  }
  return found;
}

/** Returns an expression without the annotations and quantifiers around it. */
export function withoutTypes(expr: Expr): Expr {
  let inner = expr;
  while (inner.tag === "annotate" || inner.tag === "generic") {
    inner = inner.tag === "annotate" ? inner.value : inner.body;
  }
  return inner;
}
