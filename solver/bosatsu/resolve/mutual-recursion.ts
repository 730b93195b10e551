import type { Region } from "../tree/source.ts";
import type { Statement } from "../tree/syntax.ts";
import { walkSyntax } from "../tree/syntax-parts.ts";
import { getValueNames } from "./definitions.ts";

/**
 * Detects mutual recursion, for a better message: returns the definition around `region` if the later
 * definition `name` depends on it.
 */
export function findMutualRecursion(
  statements: readonly Statement[],
  name: string,
  region: Region,
): string | undefined {
  const enclosing = statements.find(
    (it) => it.region.start <= region.start && region.end <= it.region.end,
  );
  const owner = enclosing === undefined ? undefined : [...getValueNames(enclosing)][0];
  if (owner === undefined) return undefined;
  const reached = new Set([name]);
  for (const next of reached) {
    if (next === owner) return owner;
    const definitions = statements.filter((it) => [...getValueNames(it)].includes(next));
    for (const used of listUsedNames(definitions)) reached.add(used);
  }
  return undefined;
}

function* listUsedNames(statements: readonly Statement[]): Iterable<string> {
  for (const { tag, node } of walkSyntax(statements)) {
    if (tag === "expression" && node.tag === "name") yield node.name;
  }
}
