import { type Compilation, compile } from "../compile.ts";
import { createImportEdit } from "../inspect/complete.ts";
import { getLibraryPackageNames } from "../library-selection.ts";
import { renderProblem } from "../report/render.ts";
import { formatNameList } from "../report/suggest.ts";
import { getPackageExports } from "../resolve/package-exports.ts";
import { loadLibraryPackage } from "../shipped-library.ts";
import type { CheckedPackage } from "../tree/checked.ts";
import { isLint, type Problem } from "../tree/problem.ts";
import type { Result } from "../tree/result.ts";
import { normalizeSource, type Source } from "../tree/source.ts";
import type { Type } from "../tree/type.ts";

/** An expression that was compiled as the last value of a package. */
export type CompiledExpression = {
  readonly package: CheckedPackage;
  readonly packages: readonly CheckedPackage[];
  /** The unique name of its value in that package. */
  readonly name: string;
  readonly type: Type;
};

/** The file name that messages show for an expression. */
const expressionPath = "expression";

/** The empty package in which expressions are compiled when no file is given. */
export const emptySource: Source = { path: expressionPath, text: "package Expression\n" };

/**
 * Compiles an expression as the last value of the last source, so that it can also use that source's private names. An
 * unknown name is imported automatically if exactly one package exports it.
 */
export function compileExpression(
  sources: readonly Source[],
  expression: string,
): Result<CompiledExpression, readonly string[]> {
  const enclosingSource = normalizeSource(sources.at(-1) ?? emptySource);
  const otherSources = sources.slice(0, -1);
  const name = pickUnusedName(enclosingSource.text);
  const wrappedExpression = expression.includes("\n") ? `(\n${expression}\n)` : expression;
  let { text } = enclosingSource;
  for (;;) {
    const prefix = `${text.trimEnd()}\n`;
    const extendedSource = {
      path: enclosingSource.path,
      text: `${prefix}${name} = ${wrappedExpression}\n`,
    };
    const compilation = compile([...otherSources, extendedSource], { lints: "warn" });
    const expressionStart = prefix.length + name.length + " = ".length;
    const errors = compilation.problems.filter((problem) => !isLint(problem));
    if (errors.length === 0)
      return { ok: true, value: getCompiledExpression(compilation, extendedSource.path, name) };
    const missing = errors.flatMap(
      (problem) => findMissingImport(compilation, problem, expressionStart) ?? [],
    );
    const [first] = missing;
    if (first === undefined)
      return {
        ok: false,
        error: renderErrors(compilation, errors, extendedSource, expressionStart),
      };
    const edit = createImportEdit(text, first);
    text = text.slice(0, edit.offset) + edit.text + text.slice(edit.offset);
  }
}

function pickUnusedName(text: string): string {
  let name = "it";
  while (new RegExp(`\\b${name}\\b`).test(text)) name += "_";
  return name;
}

function getCompiledExpression(
  { packages }: Compilation,
  path: string,
  bindingName: string,
): CompiledExpression {
  const checkedPackage = packages.find(({ resolved }) => resolved.path === path);
  const value = checkedPackage?.resolved.values.findLast(
    (it) => it.tag === "value" && it.written === bindingName,
  );
  const type = value && checkedPackage?.valueTypes.get(value.name);
  if (checkedPackage === undefined || value === undefined || type === undefined) {
    throw new Error(`${bindingName} was compiled without a value`);
  }
  return { package: checkedPackage, packages, name: value.name, type };
}

type ExportedName = { readonly name: string; readonly from: string };

/** Returns the import that would resolve an unknown name in the expression, if exactly one package exports that name. */
function findMissingImport(
  { packages }: Compilation,
  problem: Problem,
  expressionStart: number,
): ExportedName | undefined {
  if (problem.region.start < expressionStart) return undefined;
  if (problem.code !== "VarNotInScope" && problem.code !== "UnknownConstructor") return undefined;
  const exporters = findExporters(problem.name, packages);
  const [only] = exporters;
  return only !== undefined && exporters.length === 1
    ? { name: problem.name, from: only }
    : undefined;
}

function findExporters(name: string, packages: readonly CheckedPackage[]): readonly string[] {
  const packagesByName = new Map(packages.map((it) => [it.resolved.name, it]));
  for (const each of getLibraryPackageNames())
    if (!packagesByName.has(each)) packagesByName.set(each, loadLibraryPackage(each));
  return [...packagesByName].flatMap(([owner, { resolved }]) => {
    const { values, constructors } = getPackageExports(resolved);
    return values.has(name) || constructors.has(name) ? [owner] : [];
  });
}

/** Renders errors, with positions in the expression counted from its start. */
function renderErrors(
  { packages, texts }: Compilation,
  errors: readonly Problem[],
  { path, text }: Source,
  expressionStart: number,
): readonly string[] {
  return errors.map((problem) => {
    if (problem.path !== path || problem.region.start < expressionStart) {
      return renderProblem(problem, texts.get(problem.path) ?? "");
    }
    const { start, end } = problem.region;
    const relocatedProblem = {
      ...problem,
      path: expressionPath,
      region: { start: start - expressionStart, end: end - expressionStart },
    };
    const message = renderProblem(relocatedProblem, text.slice(expressionStart));
    if (problem.code !== "VarNotInScope") return message;
    const exporters = findExporters(problem.name, packages);
    if (exporters.length < 2) return message;
    return `${message}\n${formatNameList(exporters)} export it. Import it from one of them.\n`;
  });
}
