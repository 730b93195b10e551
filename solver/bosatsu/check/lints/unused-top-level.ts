import type { CheckedPackage } from "../../tree/checked.ts";
import type { ResolvedPackage, TopLevel } from "../../tree/core.ts";
import { listExpressions } from "../../tree/expr-children.ts";
import type { Problem } from "../../tree/problem.ts";
import { predef } from "../../tree/type.ts";
import { qualifyName, typeKey } from "../declared-types.ts";

type Value = Extract<TopLevel, { readonly tag: "value" }>;

/**
 * Reports unused top-level values. A value is used if it is reachable from an export, the package's last value, a
 * test, a `_ = e` statement or the default value of a field.
 */
export function checkUnusedTopLevels(checked: CheckedPackage): readonly Problem[] {
  const { resolved } = checked;
  const { path } = resolved;
  const values = resolved.values.filter((value): value is Value => value.tag === "value");
  if (values.some(({ broken }) => broken)) return [];
  const reachable = findReachable(resolved, values, findRoots(checked, values));
  return values.flatMap(({ name, written: sourceName, region }) => {
    if (sourceName === undefined || reachable.has(name)) return [];
    return [{ code: "UnusedLets", name: sourceName, path, region } as const];
  });
}

/** Returns a value's name and the names of its transitive dependencies within the package. */
export function findNeededValues(
  { resolved }: CheckedPackage,
  name: string,
): ReadonlySet<string | undefined> {
  const values = resolved.values.filter((value): value is Value => value.tag === "value");
  const reachable = findReachable(resolved, values, [name]);
  return new Set(
    values.filter((it) => reachable.has(it.name)).map(({ written: sourceName }) => sourceName),
  );
}

function findRoots(checked: CheckedPackage, values: readonly Value[]): readonly string[] {
  const exported = checked.resolved.exports.flatMap((it) =>
    it.tag === "value" ? [it.global] : [],
  );
  const discardedValues = values.filter((it) => it.written === undefined && !isPatternSource(it));
  const last = values.at(-1);
  return [
    ...exported,
    ...(last === undefined ? [] : [last.name]),
    ...findLastTests(checked, values),
    ...discardedValues.map(({ name }) => name),
  ];
}

/** Recognizes the right side of a top-level pattern, which is used only through the names it binds. */
function isPatternSource({ name }: Value): boolean {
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
  return testTypes.flatMap((testType) => {
    const last = values.findLast(({ name }) => {
      const type = valueTypes.get(name);
      return type !== undefined && typeKey(type) === testType;
    });
    return last === undefined ? [] : [last.name];
  });
}

function findReachable(
  { name: ownPackage }: ResolvedPackage,
  values: readonly Value[],
  roots: readonly string[],
): ReadonlySet<string> {
  const byName = new Map(values.map((value) => [value.name, value]));
  const reachable = new Set(roots);
  for (const name of reachable) {
    const value = byName.get(name);
    if (value === undefined) continue;
    for (const expr of listExpressions(value.value)) {
      if (expr.tag === "global" && expr.package === ownPackage) reachable.add(expr.name);
    }
  }
  return reachable;
}
