import type { CoreBranch, Expr, ExprOf, Local, LocalId, ResolvedPackage } from "../../tree/core.ts";
import { listExpressions } from "../../tree/expr-children.ts";
import { getBranchPatterns, getPatternLocals } from "../../tree/pattern-children.ts";
import type { Problem } from "../../tree/problem.ts";
import type { Region } from "../../tree/source.ts";

type LocalBinding = {
  readonly local: Local;
  readonly what: "binding" | "def" | "parameter" | "pattern";
  /**
   * The region to report: the entire statement for a binding or def, and only the name for a parameter or pattern
   * variable.
   */
  readonly region: Region;
  /** The def's body, if the def is recursive. References from inside it do not count as uses. */
  readonly recursiveBody: Expr | undefined;
};

/** Reports unused local names in source order. Skips names that the compiler generated. */
export function checkUnused({ path, values }: ResolvedPackage): readonly Problem[] {
  return values.flatMap((value) => {
    if (value.tag === "external" || value.broken) return [];
    return findUnused(value.value).map(({ local: { name }, what: bindingKind, region }) => {
      return { code: "UnusedLet", name, bindingKind, path, region } as const;
    });
  });
}

function findUnused(root: Expr): readonly LocalBinding[] {
  const uses = countUses(root);
  const unused = findBindings(root).filter(({ local, recursiveBody }) => {
    if (local.name.startsWith("_")) return false;
    const selfUses =
      recursiveBody === undefined ? 0 : (countUses(recursiveBody).get(local.id) ?? 0);
    return (uses.get(local.id) ?? 0) === selfUses;
  });
  return unused.toSorted((left, right) => left.local.region.start - right.local.region.start);
}

function countUses(root: Expr): ReadonlyMap<LocalId, number> {
  const uses = new Map<LocalId, number>();
  const generated = new Set<Expr>();
  for (const expr of listExpressions(root)) {
    if (expr.tag === "match" && isGenerated(expr)) generated.add(expr.scrutinee);
    if (expr.tag === "local" && !generated.has(expr))
      uses.set(expr.id, (uses.get(expr.id) ?? 0) + 1);
  }
  return uses;
}

/** Recognizes the generated match of a parameter against its pattern, which does not count as a use. */
function isGenerated({ origin, scrutinee, branches }: ExprOf<"match">): boolean {
  if (origin !== "parameter" && origin !== "bind" && origin !== "for") return false;
  return scrutinee.tag === "local" && scrutinee.region === branches[0]?.pattern.region;
}

function findBindings(root: Expr): readonly LocalBinding[] {
  const localBindings: LocalBinding[] = [];
  for (const expr of listExpressions(root)) {
    if (expr.tag === "lambda") localBindings.push(...getParameterBindings(expr));
    else if (expr.tag === "block") localBindings.push(...getBlockBindings(expr));
    else if (expr.tag === "match") localBindings.push(...expr.branches.flatMap(getBranchBindings));
  }
  return localBindings;
}

function getParameterBindings({ params }: ExprOf<"lambda">): readonly LocalBinding[] {
  return params.map(({ local }) => {
    return { local, what: "parameter", region: local.region, recursiveBody: undefined };
  });
}

function getBlockBindings(block: ExprOf<"block">): readonly LocalBinding[] {
  return block.bindings.map(({ local, value, recursive, def, region }) => {
    const recursiveBody = recursive ? value : undefined;
    return { local, what: def ? "def" : "binding", region, recursiveBody };
  });
}

function getBranchBindings(branch: CoreBranch): readonly LocalBinding[] {
  const locals = getBranchPatterns(branch).flatMap(getPatternLocals);
  return locals.map((local) => {
    return { local, what: "pattern", region: local.region, recursiveBody: undefined } as const;
  });
}
