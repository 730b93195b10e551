import type { Files } from "@receipts/command-line/world.ts";
import { neededInPackage } from "../bosatsu/check/lints/unused-top-level.ts";
import { type Compilation, compile } from "../bosatsu/compile.ts";
import { unfitExternals } from "../bosatsu/host-types.ts";
import { render } from "../bosatsu/report/render.ts";
import { didYouMean, listed } from "../bosatsu/report/suggest.ts";
import { nearNames } from "../bosatsu/resolve/near-names.ts";
import type { CheckedPackage } from "../bosatsu/tree/checked.ts";
import { isLint } from "../bosatsu/tree/problem.ts";
import type { Type } from "../bosatsu/tree/type.ts";
import { type Refusal, refuse } from "./refusal.ts";
import { readSources } from "./sources.ts";

/** A top-level value of compiled packages. `name` is unique in its package. */
export type FoundValue = {
  readonly ok: true;
  readonly package: CheckedPackage;
  readonly name: string;
  readonly type: Type;
  readonly packages: readonly CheckedPackage[];
};

/**
 * Compiles the files and finds `PACKAGE::name`, or the last value of `PACKAGE`. Lints go to `warn` if it
 * is given, and are errors otherwise.
 */
export function findValue(
  files: Files,
  name: string,
  paths: readonly string[],
  warn: ((lint: string) => void) | undefined,
): FoundValue | Refusal {
  const reading = readSources(files, paths);
  if (!reading.ok) return reading;
  const compilation = compile(reading.sources, { lints: "warn" });
  const { packages } = compilation;
  const hasErrors = compilation.problems.some((problem) => !isLint(problem));
  const found = hasErrors ? undefined : lookUp(name, packages);
  const problems = renderAll(compilation, found?.ok === true ? found : undefined);
  if (hasErrors || (warn === undefined && problems.length > 0)) return refuse(...problems);
  for (const problem of problems) warn?.(problem);
  return findCompiled(name, packages);
}

/** Finds a value in packages that are already compiled. */
export function findCompiled(
  name: string,
  packages: readonly CheckedPackage[],
): FoundValue | Refusal {
  const unfit = unfitExternals(packages);
  return unfit.length > 0 ? refuse(unfitText(unfit)) : lookUp(name, packages);
}

export function unfitText(unfit: readonly string[]): string {
  return `The host implementation has a different type for ${unfit.join(", ")}.`;
}

/** Renders every problem, except "unused" lints for the requested value and those it needs. */
function renderAll(
  { problems, texts }: Compilation,
  asked: FoundValue | undefined,
): readonly string[] {
  const needed = asked && neededInPackage(asked.package, asked.name);
  return problems
    .filter((problem) => {
      if (problem.code !== "UnusedLets" || needed === undefined) return true;
      return problem.path !== asked?.package.resolved.path || !needed.has(problem.name);
    })
    .map((problem) => render(problem, texts.get(problem.path) ?? ""));
}

/** Finds the last value with the name, which shadows earlier ones. */
function lookUp(name: string, packages: readonly CheckedPackage[]): FoundValue | Refusal {
  const [packageName = "", wanted] = name.split("::");
  const found = packages.find(({ resolved }) => resolved.name === packageName);
  if (found === undefined) {
    const known = packages.map(({ resolved }) => resolved.name);
    const hint = choice("The packages", packageName, known);
    return refuse(`Package ${packageName} was not found. ${hint}`.trimEnd());
  }
  const values = found.resolved.values.flatMap((value) =>
    value.tag === "value" && value.written !== undefined
      ? [{ unique: value.name, written: value.written }]
      : [],
  );
  const value = values.findLast(({ written }) => wanted === undefined || written === wanted);
  if (value === undefined) {
    if (wanted === undefined) return refuse(`${packageName} has no values.`);
    const known = [...new Set(values.map(({ written }) => written))];
    const hint = choice("Its values", wanted, known);
    return refuse(`${packageName} has no value ${wanted}. ${hint}`.trimEnd());
  }
  const type = found.valueTypes.get(value.unique);
  if (type === undefined) throw new Error(`${name} was checked without a type`);
  return { ok: true, package: found, name: value.unique, type, packages };
}

/** The most names that a hint lists. */
const listedMax = 12;

/** Suggests names with the same last part, near names, or else all when they are few. */
function choice(which: string, wanted: string, known: readonly string[]): string {
  const longer = known.filter((name) => name.endsWith(`/${wanted}`));
  const meant = didYouMean(longer.length > 0 ? longer : nearNames(wanted, known));
  if (meant !== undefined) return meant;
  return known.length > listedMax ? "" : `${which} are ${listed(known)}.`;
}
