import type { CheckedPackage } from "../../tree/checked.ts";
import type { ResolvedPackage, TopLevel } from "../../tree/core.ts";
import { listExpressions } from "../../tree/expr-children.ts";
import type { Problem } from "../../tree/problem.ts";
import { predef } from "../../tree/type.ts";
import { qualifyName, typeKey } from "../declared-types.ts";

type Value = Extract<TopLevel, { readonly tag: "value" }>;

/**
 * Reports top-level values that are unreachable from the exports, the last value, the tests, `_ = e`
 * and the defaults of fields.
 */
export function checkUnusedTopLevels(checked: CheckedPackage): readonly Problem[] {
  const { resolved } = checked;
  const { path } = resolved;
  const values = resolved.values.filter((value): value is Value => value.tag === "value");
  if (values.some(({ broken }) => broken)) return [];
  const reached = findReachable(resolved, values, findRoots(checked, values));
  return values.flatMap(({ name, written, region }) => {
    if (written === undefined || reached.has(name)) return [];
    return [{ code: "UnusedLets", name: written, path, region } as const];
  });
}

/** Returns a value's name and the names of its transitive dependencies within the package. */
export function findNeededValues(
  { resolved }: CheckedPackage,
  name: string,
): ReadonlySet<string | undefined> {
  const values = resolved.values.filter((value): value is Value => value.tag === "value");
  const reached = findReachable(resolved, values, [name]);
  return new Set(values.filter((it) => reached.has(it.name)).map(({ written }) => written));
}

function findRoots(checked: CheckedPackage, values: readonly Value[]): readonly string[] {
  const exported = checked.resolved.exports.flatMap((it) =>
    it.tag === "value" ? [it.global] : [],
  );
  const forThemselves = values.filter((it) => it.written === undefined && !isSource(it));
  const last = values.at(-1);
  return [
    ...exported,
    ...(last === undefined ? [] : [last.name]),
    ...findLastTests(checked, values),
    ...forThemselves.map(({ name }) => name),
  ];
}

/** Recognizes the right side of a top-level pattern, which is used only through the names it binds. */
function isSource({ name }: Value): boolean {
  return name.startsWith("_pattern");
}

const testTypes: readonly string[] = [
  qualifyName(predef, "Test"),
  qualifyName("Bosatsu/Prog", "ProgTest"),
];

/** Returns the last value of each type that a test can have. */
function findLastTests(
  { valueTypes }: CheckedPackage,
  values: readonly Value[],
): readonly string[] {
  return testTypes.flatMap((wanted) => {
    const last = values.findLast(({ name }) => {
      const type = valueTypes.get(name);
      return type !== undefined && typeKey(type) === wanted;
    });
    return last === undefined ? [] : [last.name];
  });
}

function findReachable(
  { name: own }: ResolvedPackage,
  values: readonly Value[],
  from: readonly string[],
): ReadonlySet<string> {
  const byName = new Map(values.map((value) => [value.name, value]));
  const reached = new Set(from);
  for (const name of reached) {
    const value = byName.get(name);
    if (value === undefined) continue;
    for (const expr of listExpressions(value.value)) {
      if (expr.tag === "global" && expr.package === own) reached.add(expr.name);
    }
  }
  return reached;
}
