import type { Region } from "../tree/source.ts";
import type { Statement } from "../tree/syntax.ts";
import { walkSyntax } from "../tree/syntax-parts.ts";
import { getValueNames } from "./definitions.ts";

/**
 * Detects mutual recursion, to give a better error message. Returns the name of the definition that contains `region`,
 * if the later definition `name` depends on it.
 */
export function findMutualRecursion(
  statements: readonly Statement[],
  name: string,
  region: Region,
): string | undefined {
  const enclosing = statements.find(
    (it) => it.region.start <= region.start && region.end <= it.region.end,
  );
  const enclosingName = enclosing === undefined ? undefined : [...getValueNames(enclosing)][0];
  if (enclosingName === undefined) return undefined;
  const reachableNames = new Set([name]);
  for (const next of reachableNames) {
    if (next === enclosingName) return enclosingName;
    const definitions = statements.filter((it) => [...getValueNames(it)].includes(next));
    for (const used of listUsedNames(definitions)) reachableNames.add(used);
  }
  return undefined;
}

function* listUsedNames(statements: readonly Statement[]): Iterable<string> {
  for (const { tag, node } of walkSyntax(statements)) {
    if (tag === "expression" && node.tag === "name") yield node.name;
  }
}
