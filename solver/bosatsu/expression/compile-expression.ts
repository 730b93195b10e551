import { type Compilation, compile } from "../compile.ts";
import { createImportEdit } from "../inspect/complete.ts";
import { libraryNames } from "../library-selection.ts";
import { renderProblem } from "../report/render.ts";
import { formatNameList } from "../report/suggest.ts";
import { getPackageExports } from "../resolve/interface.ts";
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
 * Compiles an expression as the last value of the last source, so that it sees private names too.
 * Imports an unknown name automatically if exactly one package exports it.
 */
export function compileExpression(
  sources: readonly Source[],
  expression: string,
): Result<CompiledExpression, readonly string[]> {
  const around = normalizeSource(sources.at(-1) ?? emptySource);
  const others = sources.slice(0, -1);
  const name = pickUnusedName(around.text);
  const written = expression.includes("\n") ? `(\n${expression}\n)` : expression;
  let { text } = around;
  for (;;) {
    const start = `${text.trimEnd()}\n`;
    const extendedSource = { path: around.path, text: `${start}${name} = ${written}\n` };
    const compilation = compile([...others, extendedSource], { lints: "warn" });
    const from = start.length + name.length + " = ".length;
    const errors = compilation.problems.filter((problem) => !isLint(problem));
    if (errors.length === 0)
      return { ok: true, value: lookUp(compilation, extendedSource.path, name) };
    const missing = errors.flatMap(
      (problem) => findMissingImport(compilation, problem, from) ?? [],
    );
    const [first] = missing;
    if (first === undefined)
      return { ok: false, error: renderErrors(compilation, errors, extendedSource, from) };
    const edit = createImportEdit(text, first);
    text = text.slice(0, edit.at) + edit.text + text.slice(edit.at);
  }
}

function pickUnusedName(text: string): string {
  let name = "it";
  while (new RegExp(`\\b${name}\\b`).test(text)) name += "_";
  return name;
}

function lookUp({ packages }: Compilation, path: string, written: string): CompiledExpression {
  const found = packages.find(({ resolved }) => resolved.path === path);
  const value = found?.resolved.values.findLast(
    (it) => it.tag === "value" && it.written === written,
  );
  const type = value && found?.valueTypes.get(value.name);
  if (found === undefined || value === undefined || type === undefined) {
    throw new Error(`${written} was compiled without a value`);
  }
  return { package: found, packages, name: value.name, type };
}

type Export = { readonly name: string; readonly from: string };

/** Returns the import that an unknown name of the expression lacks, where only one package exports it. */
function findMissingImport(
  { packages }: Compilation,
  problem: Problem,
  from: number,
): Export | undefined {
  if (problem.region.start < from) return undefined;
  if (problem.code !== "VarNotInScope" && problem.code !== "UnknownConstructor") return undefined;
  const exporters = findExporters(problem.name, packages);
  const [only] = exporters;
  return only !== undefined && exporters.length === 1
    ? { name: problem.name, from: only }
    : undefined;
}

function findExporters(name: string, packages: readonly CheckedPackage[]): readonly string[] {
  const known = new Map(packages.map((it) => [it.resolved.name, it]));
  for (const each of libraryNames())
    if (!known.has(each)) known.set(each, loadLibraryPackage(each));
  return [...known].flatMap(([owner, { resolved }]) => {
    const { values, constructors } = getPackageExports(resolved);
    return values.has(name) || constructors.has(name) ? [owner] : [];
  });
}

/** Renders errors, with positions in the expression counted from its start. */
function renderErrors(
  { packages, texts }: Compilation,
  errors: readonly Problem[],
  { path, text }: Source,
  from: number,
): readonly string[] {
  return errors.map((problem) => {
    if (problem.path !== path || problem.region.start < from) {
      return renderProblem(problem, texts.get(problem.path) ?? "");
    }
    const { start, end } = problem.region;
    const moved = {
      ...problem,
      path: expressionPath,
      region: { start: start - from, end: end - from },
    };
    const message = renderProblem(moved, text.slice(from));
    if (problem.code !== "VarNotInScope") return message;
    const exporters = findExporters(problem.name, packages);
    if (exporters.length < 2) return message;
    return `${message}\n${formatNameList(exporters)} export it. Import it from one of them.\n`;
  });
}
