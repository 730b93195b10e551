import { check } from "./check/check.ts";
import { isStackOverflow } from "./evaluate/limit.ts";
import { librarySources } from "./library/sources.ts";
import { getLibraryPackageNames, scanPackageName, selectLibrary } from "./library-selection.ts";
import { parse } from "./parse/parse.ts";
import { orderPackages } from "./resolve/package-graph.ts";
import { resolve } from "./resolve/resolve.ts";
import { loadLibraryPackage } from "./shipped-library.ts";
import type { CheckedPackage } from "./tree/checked.ts";
import type { ResolvedPackage } from "./tree/core.ts";
import type { Problem } from "./tree/problem.ts";
import { isLint } from "./tree/problem.ts";
import { normalizeSource, type Source } from "./tree/source.ts";
import type { PackageSyntax } from "./tree/syntax.ts";
import { predef } from "./tree/type.ts";

/** `lints` sets whether a lint diagnostic fails the compilation. Lint diagnostics are reported either way. */
export type CompileOptions = { readonly lints: "error" | "warn" };

export type Compilation = {
  /**
   * The packages that have no errors and import no package with errors, in dependency order. The library packages that
   * they need come first.
   */
  readonly packages: readonly CheckedPackage[];
  /** Sorted by package in the order of `packages`, then by location. Parse failures come first. */
  readonly problems: readonly Problem[];
  readonly failed: boolean;
  /** Every source text by path, including the library's, for showing problems. */
  readonly texts: ReadonlyMap<string, string>;
  /** The types that could be inferred for each file, by path. Includes files with errors. */
  readonly typedFiles: ReadonlyMap<string, TypedFile>;
};

/**
 * A file with its inferred types, for use by an editor. The file may have errors, unless it is also listed in the
 * compilation's `packages`.
 */
export type TypedFile = { readonly syntax: PackageSyntax; readonly checked: CheckedPackage };

/**
 * Compiles Bosatsu sources: parses them, sorts the packages by dependency, resolves names and type-checks. Adds Predef
 * (the prelude) and every imported library package, unless a source declares a package of the same name.
 */
export function compile(
  rawSources: readonly Source[],
  { lints }: CompileOptions = { lints: "error" },
): Compilation {
  const sources = rawSources.map(normalizeSource);
  const parsed = sources.map((source) => ({ source, phase: parse(source) }));
  const parsedPackages = parsed.flatMap(({ phase }) => (phase.ok ? [phase.output] : []));
  const unparsedNames = parsed.flatMap(({ source, phase }) =>
    phase.ok ? [] : (scanPackageName(source) ?? []),
  );
  const partialPackages = parsed.flatMap(({ phase }) => (phase.ok ? [] : (phase.partial ?? [])));
  const { unchangedNames, packagesToRecompile } = selectLibrary(
    [...parsedPackages, ...partialPackages],
    unparsedNames,
  );
  const libraryPackages = unchangedNames.map(loadLibraryPackage);
  const syntaxes = [...packagesToRecompile, ...parsedPackages];
  const ordered = orderPackages(syntaxes, {
    paths: new Map(libraryPackages.map(({ resolved }) => [resolved.name, resolved.path])),
    names: getLibraryPackageNames(),
  });
  const packages = ordered.ok ? ordered.output : [];
  const state: CompileState = {
    resolved: new Map(libraryPackages.map(({ resolved }) => [resolved.name, resolved])),
    checked: new Map(libraryPackages.map((each) => [each.resolved.name, each])),
    failedPackages: new Set([...unparsedNames, ...findUnorderedPackages(syntaxes, packages)]),
    typedFiles: new Map(),
    problems: [
      ...parsed.flatMap(({ phase }) => phase.problems),
      ...ordered.problems.filter((problem) => !concernsUnparsedFile(problem, unparsedNames)),
    ],
  };
  for (const syntax of packages) compilePackage(state, syntax);
  for (const syntax of partialPackages) inferPartialFile(state, syntax);
  const problems = truncateProblems(dedupeProblems(state.problems));
  return {
    packages: [...state.checked.values()],
    problems,
    failed: problems.some((problem) => lints === "error" || !isLint(problem)),
    texts: new Map([...librarySources, ...sources].map(({ path, text }) => [path, text])),
    typedFiles: state.typedFiles,
  };
}

/** The results so far. `failedPackages` names the packages that have errors. */
type CompileState = {
  readonly resolved: Map<string, ResolvedPackage>;
  readonly checked: Map<string, CheckedPackage>;
  readonly failedPackages: Set<string>;
  readonly typedFiles: Map<string, TypedFile>;
  readonly problems: Problem[];
};

/** Resolves and checks a package, and makes it importable if it has no errors. */
function compilePackage(state: CompileState, syntax: PackageSyntax): void {
  const name = syntax.name.text;
  if (skipIfImportFailed(state, syntax)) {
    state.failedPackages.add(name);
    return;
  }
  const { resolved, checked, problems } = catchStackOverflow(syntax, () =>
    runPhases(state, syntax),
  );
  addProblems(state, problems);
  if (checked !== undefined) state.typedFiles.set(syntax.path, { syntax, checked });
  if (resolved === undefined || checked === undefined || !problems.every(isLint)) {
    state.failedPackages.add(name);
    return;
  }
  state.resolved.set(name, resolved);
  state.checked.set(name, checked);
}

/** Appends the problems one by one, because spreading them could exceed the limit on the number of arguments. */
function addProblems(state: CompileState, problems: readonly Problem[]): void {
  for (const problem of problems) state.problems.push(problem);
}

type PackageOutcome = {
  readonly resolved: ResolvedPackage | undefined;
  readonly checked: CheckedPackage | undefined;
  readonly problems: readonly Problem[];
};

function runPhases(state: CompileState, syntax: PackageSyntax): PackageOutcome {
  const resolved = resolve(syntax, state.resolved);
  if (!resolved.ok) {
    return {
      resolved: undefined,
      checked: undefined,
      problems: resolved.problems.toSorted(compareLocations),
    };
  }
  const checked = check(resolved.output, state.checked);
  return {
    resolved: resolved.output,
    checked: checked.ok ? checked.output : checked.partial,
    problems: [...resolved.problems, ...checked.problems].sort(compareLocations),
  };
}

/**
 * Infers types for the parsed part of a file with syntax errors. Drops its problems, which may be
 * spurious.
 */
function inferPartialFile(state: CompileState, syntax: PackageSyntax): void {
  if (!syntax.imports.every((it) => state.checked.has(it.package.text))) return;
  const { checked } = catchStackOverflow(syntax, () => runPhases(state, syntax));
  if (checked !== undefined) state.typedFiles.set(syntax.path, { syntax, checked });
}

/** Runs `run`, and turns a stack overflow into a `NestedTooDeep` problem. */
function catchStackOverflow(
  { path, name: { region } }: PackageSyntax,
  run: () => PackageOutcome,
): PackageOutcome {
  try {
    return run();
  } catch (thrown) {
    if (!isStackOverflow(thrown)) throw thrown;
    const problems: readonly Problem[] = [{ code: "NestedTooDeep", path, region }];
    return { resolved: undefined, checked: undefined, problems };
  }
}

/**
 * Returns true if a package must be skipped because one of its imports is missing or has errors. Also reports the
 * first import that has errors.
 */
function skipIfImportFailed(state: CompileState, { path, name, imports }: PackageSyntax): boolean {
  const needed = imports.map((it) => it.package);
  const missing = needed.filter(({ text }) => !state.checked.has(text));
  const [blocker] = missing.filter(({ text }) => state.failedPackages.has(text));
  if (blocker !== undefined) {
    const { text, region } = blocker;
    state.problems.push({ code: "ImportHasErrors", name: text, path, region });
  }
  return missing.length > 0 || (name.text !== predef && !state.checked.has(predef));
}

function compareLocations(left: Problem, right: Problem): number {
  return left.region.start - right.region.start || left.region.end - right.region.end;
}

function concernsUnparsedFile(problem: Problem, unparsedNames: readonly string[]): boolean {
  return problem.code === "UnknownImportPackage" && unparsedNames.includes(problem.name);
}

/** Returns the packages that could not be ordered because of an import cycle. */
function findUnorderedPackages(
  all: readonly PackageSyntax[],
  ordered: readonly PackageSyntax[],
): readonly string[] {
  const orderedNames = new Set(ordered.map(({ name }) => name.text));
  return all.map(({ name }) => name.text).filter((name) => !orderedNames.has(name));
}

/** The maximum number of problems that one compilation reports. A last one says how many were omitted. */
export const problemsMax = 1000;

/**
 * Truncates the list to `problemsMax` entries and appends one that counts the omitted problems. That entry is a lint
 * diagnostic if all the omitted problems are.
 */
function truncateProblems(problems: readonly Problem[]): readonly Problem[] {
  const omitted = problems.slice(problemsMax);
  const error = omitted.find((problem) => !isLint(problem));
  const next = error ?? omitted[0];
  if (next === undefined) return problems;
  const { path, region } = next;
  const code = error === undefined ? "MoreLints" : "MoreProblems";
  return [...problems.slice(0, problemsMax), { code, count: omitted.length, path, region }];
}

/** Removes duplicates, which arise because a top-level pattern is matched once for each name it binds. */
function dedupeProblems(problems: readonly Problem[]): readonly Problem[] {
  const seenKeys = new Set<string>();
  return problems.filter(({ path, region, code }) => {
    const key = `${path}:${region.start}:${region.end}:${code}`;
    const isDuplicate = seenKeys.has(key);
    seenKeys.add(key);
    return !isDuplicate;
  });
}
