import type { PhaseResult } from "../tree/phase.ts";
import type { Problem } from "../tree/problem.ts";
import type { Name, PackageSyntax } from "../tree/syntax.ts";
import { predef } from "../tree/type.ts";
import { findSimilarNames } from "./similar-names.ts";

/** The packages that exist in addition to those being ordered. */
type ExistingPackages = {
  /** The file path of each existing package, by name. These packages can be imported, but not declared again. */
  readonly paths: ReadonlyMap<string, string>;
  /** Additional names to suggest for an unknown import. */
  readonly names: readonly string[];
};

const noExistingPackages: ExistingPackages = { paths: new Map(), names: [] };

/**
 * Sorts packages so that imports come first, and otherwise by name. Every package imports Predef.
 * Reports and drops duplicates and packages on an import cycle.
 */
export function orderPackages(
  packages: readonly PackageSyntax[],
  existing: ExistingPackages = noExistingPackages,
): PhaseResult<readonly PackageSyntax[]> {
  const graph = new Map<string, PackageSyntax>();
  const problems: Problem[] = [];
  for (const syntax of packages) {
    const name = syntax.name.text;
    const firstPath = existing.paths.get(name) ?? graph.get(name)?.path;
    if (firstPath === undefined) graph.set(name, syntax);
    else problems.push(createDuplicateProblem(syntax, firstPath));
  }
  for (const syntax of graph.values())
    problems.push(...findUnknownImports(syntax, graph, existing));
  for (const cycle of findCycles(graph)) {
    problems.push(createCycleProblem(graph, cycle));
    for (const name of cycle.members) graph.delete(name);
  }
  return { ok: true, output: sortTopologically(graph), problems };
}

function createDuplicateProblem({ name, path }: PackageSyntax, firstPath: string): Problem {
  const data = { code: "DuplicatedPackageError", name: name.text, firstPath } as const;
  return { ...data, path, region: name.region };
}

type Graph = ReadonlyMap<string, PackageSyntax>;

function findUnknownImports(
  { path, imports }: PackageSyntax,
  graph: Graph,
  { paths, names }: ExistingPackages,
): readonly Problem[] {
  return imports
    .filter((it) => !graph.has(it.package.text) && !paths.has(it.package.text))
    .map(({ package: { text, region } }): Problem => {
      const suggestions = findSimilarNames(text, new Set([...graph.keys(), ...names]));
      return { code: "UnknownImportPackage", name: text, suggestions, path, region };
    });
}

/** Returns the dependencies of a package that exist in the graph, sorted by code unit. */
function getDependencies(graph: Graph, name: string): readonly string[] {
  const imports = graph.get(name)?.imports ?? [];
  const implied = name === predef ? [] : [predef];
  const names = new Set([...implied, ...imports.map((it) => it.package.text)]);
  return [...names].filter((it) => graph.has(it)).sort();
}

/** Repeatedly takes the first package by name whose dependencies are all placed (Kahn 1962). */
function sortTopologically(graph: Graph): readonly PackageSyntax[] {
  const pendingDependencyCounts = new Map(
    [...graph.keys()].map((name) => [name, getDependencies(graph, name).length]),
  );
  const dependents = new Map<string, string[]>();
  for (const name of graph.keys()) {
    for (const dependency of getDependencies(graph, name)) {
      dependents.set(dependency, [...(dependents.get(dependency) ?? []), name]);
    }
  }
  const ordered: PackageSyntax[] = [];
  const ready = [...pendingDependencyCounts]
    .filter(([, count]) => count === 0)
    .map(([name]) => name);
  while (ready.length > 0) {
    const [name = ""] = ready.sort().splice(0, 1);
    const syntax = graph.get(name);
    if (syntax !== undefined) ordered.push(syntax);
    for (const next of dependents.get(name) ?? []) {
      const count = (pendingDependencyCounts.get(next) ?? 0) - 1;
      pendingDependencyCounts.set(next, count);
      if (count === 0) ready.push(next);
    }
  }
  return ordered;
}

type Cycle = {
  /** A shortest cycle through the member whose name sorts first. */
  readonly path: readonly string[];
  /** All packages in the cycle's strongly connected component. */
  readonly members: readonly string[];
};

function findCycles(graph: Graph): readonly Cycle[] {
  const cycles: Cycle[] = [];
  const visited = new Set<string>();
  for (const name of [...graph.keys()].sort()) {
    if (visited.has(name)) continue;
    const path = findShortestPath(graph, name, name);
    if (path === undefined) continue;
    const members = [...graph.keys()].filter(
      (other) => other === name || areMutuallyReachable(graph, name, other),
    );
    for (const member of members) visited.add(member);
    cycles.push({ path, members });
  }
  return cycles;
}

function areMutuallyReachable(graph: Graph, left: string, right: string): boolean {
  const forwardPath = findShortestPath(graph, left, right);
  return forwardPath !== undefined && findShortestPath(graph, right, left) !== undefined;
}

/** Returns a shortest path of at least one step, by breadth-first search. */
function findShortestPath(graph: Graph, from: string, to: string): readonly string[] | undefined {
  const predecessors = new Map<string, string>();
  const queue = [from];
  for (const name of queue) {
    for (const next of getDependencies(graph, name)) {
      if (next === to) return reconstructPath(predecessors, name, [to]);
      if (predecessors.has(next) || next === from) continue;
      predecessors.set(next, name);
      queue.push(next);
    }
  }
  return undefined;
}

function reconstructPath(
  predecessors: ReadonlyMap<string, string>,
  last: string,
  end: readonly string[],
): readonly string[] {
  const path = [...end];
  for (let name: string | undefined = last; name !== undefined; name = predecessors.get(name)) {
    path.unshift(name);
  }
  return path;
}

function createCycleProblem(graph: Graph, { path: packages }: Cycle): Problem {
  const [first = "", second = ""] = packages;
  const syntax = graph.get(first);
  if (syntax === undefined) throw new Error(`a cycle through ${first}, which is no package`);
  const importName: Name =
    syntax.imports.find((it) => it.package.text === second)?.package ?? syntax.name;
  return { code: "CircularDependency", packages, path: syntax.path, region: importName.region };
}
