import type { FileReader } from "@receipts/command-line/context.ts";
import { success } from "@receipts/formats/result.ts";
import { findNeededValues } from "../bosatsu/check/lints/unused-top-level.ts";
import { type Compilation, compile } from "../bosatsu/compile.ts";
import { findMismatchedExternals } from "../bosatsu/external-types.ts";
import { renderProblem } from "../bosatsu/report/render.ts";
import { formatNameList, formatSuggestions } from "../bosatsu/report/suggest.ts";
import { findSimilarNames } from "../bosatsu/resolve/similar-names.ts";
import type { CheckedPackage } from "../bosatsu/tree/checked.ts";
import { isLint } from "../bosatsu/tree/problem.ts";
import type { Type } from "../bosatsu/tree/type.ts";
import { lintHint } from "./lint-hint.ts";
import { readSources } from "./sources.ts";
import { createFailure, type TaskResult } from "./task-result.ts";

/** A top-level value in one of the compiled packages. `name` is its internal name, which is unique within the package. */
export type ResolvedValue = {
  readonly package: CheckedPackage;
  readonly name: string;
  readonly type: Type;
  readonly packages: readonly CheckedPackage[];
};

/**
 * Compiles the files and finds `PACKAGE::name`, or the last value of `PACKAGE`. Lints are passed to `warn` if it is
 * given, and are treated as errors otherwise.
 */
export function findValue(
  files: FileReader,
  name: string,
  paths: readonly string[],
  warn: ((lint: string) => void) | undefined,
): TaskResult<ResolvedValue> {
  const loaded = readSources(files, paths);
  if (!loaded.ok) return loaded;
  const compilation = compile(loaded.value, { lints: "warn" });
  const { packages } = compilation;
  const hasErrors = compilation.problems.some((problem) => !isLint(problem));
  const match = hasErrors ? undefined : lookUpValue(name, packages);
  const problems = renderProblems(compilation, match?.ok === true ? match.value : undefined);
  if (hasErrors) return createFailure(...problems);
  if (warn === undefined && problems.length > 0) return createFailure(...problems, lintHint);
  for (const problem of problems) warn?.(problem);
  return findCompiledValue(name, packages);
}

/** Finds a value in packages that are already compiled. */
export function findCompiledValue(
  name: string,
  packages: readonly CheckedPackage[],
): TaskResult<ResolvedValue> {
  const mismatched = findMismatchedExternals(packages);
  return mismatched.length > 0
    ? createFailure(formatExternalMismatch(mismatched))
    : lookUpValue(name, packages);
}

export function formatExternalMismatch(mismatched: readonly string[]): string {
  return `The host implementation has a different type for ${mismatched.join(", ")}.`;
}

/** Renders every problem, except the "unused" lints for the requested value and its dependencies. */
function renderProblems(
  { problems, texts }: Compilation,
  requested: ResolvedValue | undefined,
): readonly string[] {
  const needed = requested && findNeededValues(requested.package, requested.name);
  return problems
    .filter((problem) => {
      if (problem.code !== "UnusedLets" || needed === undefined) return true;
      return problem.path !== requested?.package.resolved.path || !needed.has(problem.name);
    })
    .map((problem) => renderProblem(problem, texts.get(problem.path) ?? ""));
}

/**
 * Looks up `PACKAGE::name` or `PACKAGE`. If several values have the name, returns the last, which shadows the earlier
 * ones.
 */
function lookUpValue(name: string, packages: readonly CheckedPackage[]): TaskResult<ResolvedValue> {
  const [packageName = "", requestedName] = name.split("::");
  const owningPackage = packages.find(({ resolved }) => resolved.name === packageName);
  if (owningPackage === undefined) {
    const knownNames = packages.map(({ resolved }) => resolved.name);
    const hint = suggestNames("The packages", packageName, knownNames);
    return createFailure(`Package ${packageName} was not found. ${hint}`.trimEnd());
  }
  const values = owningPackage.resolved.values.flatMap((value) =>
    value.tag === "value" && value.written !== undefined
      ? [{ uniqueName: value.name, sourceName: value.written }]
      : [],
  );
  const value = values.findLast(
    ({ sourceName }) => requestedName === undefined || sourceName === requestedName,
  );
  if (value === undefined) {
    if (requestedName === undefined) return createFailure(`${packageName} has no values.`);
    const knownNames = [...new Set(values.map(({ sourceName }) => sourceName))];
    const hint = suggestNames("Its values", requestedName, knownNames);
    return createFailure(`${packageName} has no value ${requestedName}. ${hint}`.trimEnd());
  }
  const type = owningPackage.valueTypes.get(value.uniqueName);
  if (type === undefined) throw new Error(`${name} was checked without a type`);
  return success({ package: owningPackage, name: value.uniqueName, type, packages });
}

/** The maximum number of names in a hint. */
const listedNamesMax = 12;

/** Suggests names with the same last segment, or similar names. Otherwise lists all names if there are few. */
function suggestNames(label: string, requestedName: string, knownNames: readonly string[]): string {
  const suffixMatches = knownNames.filter((name) => name.endsWith(`/${requestedName}`));
  const suggestion = formatSuggestions(
    suffixMatches.length > 0 ? suffixMatches : findSimilarNames(requestedName, knownNames),
  );
  if (suggestion !== undefined) return suggestion;
  return knownNames.length > listedNamesMax ? "" : `${label} are ${formatNameList(knownNames)}.`;
}
