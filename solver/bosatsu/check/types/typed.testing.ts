import { parse } from "../../parse/parse.ts";
import { getProblemMessage, renderProblem } from "../../report/render.ts";
import { formatType } from "../../report/type-text.ts";
import { resolve } from "../../resolve/resolve.ts";
import { loadLibraryPackage } from "../../shipped-library.ts";
import type { CheckedPackage } from "../../tree/checked.ts";
import type { ResolvedPackage } from "../../tree/core.ts";
import type { Source } from "../../tree/source.ts";
import { getLineAndColumn } from "../../tree/source.ts";
import type { Kind, Type } from "../../tree/type.ts";
import { predef } from "../../tree/type.ts";
import type { TypedValues } from "./check-values.ts";
import { inferValues } from "./check-values.ts";
import type { KindedDeclarations } from "./declarations.ts";
import { inferDeclarationKinds } from "./declarations.ts";
import { buildConstructorKind } from "./kind.ts";

/** Runs source text through kind and type inference only. The other checks have their own tests. */

type InferredPackage = { readonly resolved: ResolvedPackage } & {
  readonly kinded: KindedDeclarations;
  readonly typed: TypedValues;
};

function resolveSource(
  source: Source,
  imports: ReadonlyMap<string, ResolvedPackage>,
): ResolvedPackage {
  const parsed = parse(source);
  if (!parsed.ok)
    throw new Error(parsed.problems.map((it) => renderProblem(it, source.text)).join("\n"));
  const phase = resolve(parsed.output, imports);
  if (!phase.ok)
    throw new Error(phase.problems.map((it) => renderProblem(it, source.text)).join("\n"));
  return phase.output;
}

function inferPackage(
  resolvedPackage: ResolvedPackage,
  imports: ReadonlyMap<string, CheckedPackage>,
): InferredPackage {
  const kinded = inferDeclarationKinds(resolvedPackage, (packageName, name) => {
    const params = imports.get(packageName)?.types.get(name)?.params;
    return params && buildConstructorKind(params);
  });
  const typed = inferValues(resolvedPackage, kinded.types, imports);
  return { resolved: resolvedPackage, kinded, typed };
}

export const checkedPredef: CheckedPackage = loadLibraryPackage(predef);

/**
 * Infers a package with these statements. The `package T` header counts as line 0, so line numbers match the
 * statements.
 */
export function inferStatements(statements: string): InferredPackage & { readonly text: string } {
  const text = `package T\n${statements}\n`;
  const imports = new Map([[predef, checkedPredef.resolved]]);
  const resolvedPackage = resolveSource({ path: "t.bosatsu", text }, imports);
  return { ...inferPackage(resolvedPackage, new Map([[predef, checkedPredef]])), text };
}

/** Returns the printed type of the last value, or `Code line:column` for each problem. */
export function formatLastValueType(statements: string): string {
  const result = inferStatements(statements);
  const { typed, resolved: resolvedPackage } = result;
  const problems = describeProblems(result);
  if (problems.length > 0) return problems.map(({ codeAndPosition }) => codeAndPosition).join(", ");
  const type = typed.valueTypes.get(resolvedPackage.values.at(-1)?.name ?? "");
  return type === undefined ? "no type" : formatType(type);
}

/** Returns `Code line:column` and the message of each problem, in the order found. */
export function findProblems(
  statements: string,
): readonly { codeAndPosition: string; message: string }[] {
  return describeProblems(inferStatements(statements));
}

export function describeProblems({ kinded, typed, text }: ReturnType<typeof inferStatements>) {
  return [...kinded.problems, ...typed.problems].map(({ problem, region }) => {
    const { line, column } = getLineAndColumn(text, region.start);
    const { message, hint } = getProblemMessage(problem, text);
    return {
      codeAndPosition: `${problem.code} ${line - 1}:${column}`,
      message: hint === undefined ? message : `${message} ${hint}`,
    };
  });
}

/** Parses type expressions, which may refer to the given declarations. */
export function parseTypes(declarations: string, types: readonly string[]): readonly Type[] {
  const externals = types.map((type, index) => `external written_${index}: ${type}`);
  const { resolved: resolvedPackage } = inferStatements([declarations, ...externals].join("\n"));
  return resolvedPackage.values.flatMap((value) => (value.tag === "external" ? [value.type] : []));
}

/** Returns a lookup of the kinds of Predef's types and of the declared types. */
export function createKindLookup(
  declarations: string,
): (packageName: string, name: string) => Kind {
  const { kinded } = inferStatements(declarations);
  return (packageName, name) => {
    const types = packageName === predef ? checkedPredef.types : kinded.types;
    return buildConstructorKind(types.get(name)?.params ?? []);
  };
}
