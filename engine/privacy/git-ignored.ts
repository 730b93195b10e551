import { listResolvedPaths } from "../git/repositories.ts";
import { findIgnoreRules } from "../git/rules.ts";
import { resolveRealPath } from "../paths/real-path.ts";

/**
 * Returns the project files that git ignores, or that are reached through a link to or from an ignored path.
 * Outside a repository, the project's `.gitignore` files still apply. If git cannot answer, for example because
 * it is not installed, every file counts as ignored: a wrong "no" would publish a secret.
 */
export function findGitIgnored(names: readonly string[], project: string): ReadonlySet<string> {
  if (names.length === 0) return new Set();
  const root = resolveRealPath(project);
  const paths = new Map(names.map((name) => [name, listResolvedPaths(name, root)]));
  const ignored = findIgnoreRules([...paths.values()].flat(), root);
  return new Set(names.filter((name) => paths.get(name)?.some((file) => ignored.has(file))));
}
