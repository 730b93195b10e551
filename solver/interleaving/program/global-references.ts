import type { CheckedPackage } from "../../bosatsu/tree/checked.ts";
import type { GlobalRef } from "../../bosatsu/tree/core.ts";
import { listExpressions } from "../../bosatsu/tree/expr-children.ts";

/**
 * Returns a predicate that tells whether the code of `start` references a given top-level value, directly or
 * indirectly. A program cannot touch a cell that it does not reference.
 */
export function createReferencePredicate(
  start: GlobalRef,
  packages: readonly CheckedPackage[],
): (value: GlobalRef) => boolean {
  const definitions = new Map(
    packages.flatMap(({ resolved }) =>
      resolved.values.map((value) => [toKey({ package: resolved.name, name: value.name }), value]),
    ),
  );
  const reachable = new Set<string>();
  const stack = [toKey(start)];
  for (let key = stack.pop(); key !== undefined; key = stack.pop()) {
    if (reachable.has(key)) continue;
    reachable.add(key);
    const value = definitions.get(key);
    if (value?.tag !== "value") continue;
    for (const expr of listExpressions(value.value)) {
      if (expr.tag === "global") stack.push(toKey(expr));
    }
  }
  return (value) => reachable.has(toKey(value));
}

/** Joins the package and the name with a space, which no package name contains. */
function toKey({ package: packageName, name }: GlobalRef): string {
  return `${packageName} ${name}`;
}
