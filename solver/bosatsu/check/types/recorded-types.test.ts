import { expect, test } from "vitest";
import type { CorePattern, Expr, LocalId } from "../../tree/core.ts";
import { listExpressions } from "../../tree/expr-children.ts";
import { getBranchPatterns, getInnerPatterns } from "../../tree/pattern-children.ts";
import type { Type } from "../../tree/type.ts";
import { collectMetasAndSkolems } from "./type-walk.ts";
import { checkedPredef, inferStatements } from "./typed.testing.ts";

type RecordedTypes = Pick<
  typeof checkedPredef,
  "resolved" | "exprTypes" | "patternTypes" | "localTypes"
>;

/** Lists the nodes that have no recorded type, or whose type still contains a meta (an unsolved unification variable). */
function findUnrecorded({
  resolved,
  exprTypes,
  patternTypes,
  localTypes,
}: RecordedTypes): readonly string[] {
  const missing: string[] = [];
  const checkRecorded = (label: string, type: Type | undefined): void => {
    if (type === undefined || collectMetasAndSkolems(type).metas.length > 0) missing.push(label);
  };
  const checkLocal = (id: LocalId): void => checkRecorded(`local ${id}`, localTypes.get(id));
  const checkPattern = (pattern: CorePattern): void => {
    checkRecorded(`pattern ${pattern.tag} ${pattern.region.start}`, patternTypes.get(pattern));
    for (const id of getPatternLocals(pattern)) checkLocal(id);
    for (const part of getInnerPatterns(pattern)) checkPattern(part);
  };
  for (const value of resolved.values) {
    if (value.tag === "external") continue;
    for (const expr of listExpressions(value.value)) {
      checkRecorded(`${expr.tag} ${expr.region.start}`, exprTypes.get(expr));
      for (const id of getBoundLocals(expr)) checkLocal(id);
      if (expr.tag === "match") expr.branches.flatMap(getBranchPatterns).forEach(checkPattern);
    }
  }
  return missing;
}

function getBoundLocals(expr: Expr): readonly LocalId[] {
  if (expr.tag === "lambda") return expr.params.map(({ local }) => local.id);
  return expr.tag === "block" ? expr.bindings.map(({ local }) => local.id) : [];
}

function getPatternLocals(pattern: CorePattern): readonly LocalId[] {
  switch (pattern.tag) {
    case "bind":
    case "as":
      return [pattern.local.id];
    case "list":
      return pattern.items.flatMap((it) => (it.tag === "glob" && it.local ? [it.local.id] : []));
    case "string":
      return pattern.parts.flatMap((it) => (it.tag !== "text" && it.local ? [it.local.id] : []));
    default:
      return [];
  }
}

test("type inference records a fully solved type for every expression, pattern and local variable of the Predef library", () => {
  expect(checkedPredef.exprTypes.size).toBeGreaterThan(500);
  expect(findUnrecorded(checkedPredef)).toEqual([]);
});

test("type inference records a fully solved type for every expression, pattern and local variable of a program with higher-rank and existential types", () => {
  const { resolved, typed } = inferStatements(`
struct Poly(run: forall a. a -> a)
enum Shown[r]: Pack[b](value: b, show: b -> r)
c1 = [1]
use = (p: Poly, s) -> (
  Poly(run) = p
  Pack(v, show) = s
  unused = []
  xs: List[forall a. a -> a] = [run, y -> y]
  text = match run("a"):
    case "x\${rest}$.{c}" if rest matches "\${_}b": rest
    case _ | "y" if c1 matches [1, *more, _] if more matches []: "z"
    case all: all
  (xs, show(v), run(text), length_List([z for (z, _) in [(1, unused)]]))
)
def poly[f: * -> *](x: f[a], g: forall b. f[b] -> Int) -> (Int, f[a]):
  def again(y: f[c]) -> Int: g(y)
  (again(x), x)
last = Some(None)
`);
  expect(typed.problems).toEqual([]);
  expect(findUnrecorded({ resolved, ...typed })).toEqual([]);
});
