import type { CoreBranch, Expr, ExprOf, Local, LocalId, ResolvedPackage } from "../../tree/core.ts";
import { listExpressions } from "../../tree/expr-children.ts";
import { getBranchPatterns, getPatternLocals } from "../../tree/pattern-children.ts";
import type { Problem } from "../../tree/problem.ts";
import type { Region } from "../../tree/source.ts";

type Bound = {
  readonly local: Local;
  readonly what: "binding" | "def" | "parameter" | "pattern";
  /** The entire binding or def; for other names, only the name. */
  readonly region: Region;
  /** The body of a recursive def, in which uses do not count. */
  readonly within: Expr | undefined;
};

/** Reports unused local names in source order. Skips names that the compiler generated. */
export function checkUnused({ path, values }: ResolvedPackage): readonly Problem[] {
  return values.flatMap((value) => {
    if (value.tag === "external" || value.broken) return [];
    return findUnused(value.value).map(({ local: { name }, what, region }) => {
      return { code: "UnusedLet", name, what, path, region } as const;
    });
  });
}

function findUnused(root: Expr): readonly Bound[] {
  const uses = countUses(root);
  const unused = findBindings(root).filter(({ local, within }) => {
    if (local.name.startsWith("_")) return false;
    const own = within === undefined ? 0 : (countUses(within).get(local.id) ?? 0);
    return (uses.get(local.id) ?? 0) === own;
  });
  return unused.toSorted((left, right) => left.local.region.start - right.local.region.start);
}

function countUses(root: Expr): ReadonlyMap<LocalId, number> {
  const uses = new Map<LocalId, number>();
  const madeUp = new Set<Expr>();
  for (const expr of listExpressions(root)) {
    if (expr.tag === "match" && isGenerated(expr)) madeUp.add(expr.scrutinee);
    if (expr.tag === "local" && !madeUp.has(expr)) uses.set(expr.id, (uses.get(expr.id) ?? 0) + 1);
  }
  return uses;
}

/** Recognizes the generated match of a parameter against its pattern, which does not count as a use. */
function isGenerated({ origin, scrutinee, branches }: ExprOf<"match">): boolean {
  if (origin !== "parameter" && origin !== "bind" && origin !== "for") return false;
  return scrutinee.tag === "local" && scrutinee.region === branches[0]?.pattern.region;
}

function findBindings(root: Expr): readonly Bound[] {
  const bound: Bound[] = [];
  for (const expr of listExpressions(root)) {
    if (expr.tag === "lambda") bound.push(...parameters(expr));
    else if (expr.tag === "block") bound.push(...bindings(expr));
    else if (expr.tag === "match") bound.push(...expr.branches.flatMap(branchNames));
  }
  return bound;
}

function parameters({ params }: ExprOf<"lambda">): readonly Bound[] {
  return params.map(({ local }) => {
    return { local, what: "parameter", region: local.region, within: undefined };
  });
}

function bindings(block: ExprOf<"block">): readonly Bound[] {
  return block.bindings.map(({ local, value, recursive, def, region }) => {
    const within = recursive ? value : undefined;
    return { local, what: def ? "def" : "binding", region, within };
  });
}

function branchNames(branch: CoreBranch): readonly Bound[] {
  const locals = getBranchPatterns(branch).flatMap(getPatternLocals);
  return locals.map((local) => {
    return { local, what: "pattern", region: local.region, within: undefined } as const;
  });
}
