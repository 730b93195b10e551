import { compile } from "./compile.ts";
import { type EvaluateOptions, type Evaluation, evaluate } from "./evaluate/evaluate.ts";
import { createLibraryExternals } from "./evaluate/externals.ts";
import { collectTransitiveImports } from "./evaluate/transitive-imports.ts";
import { formatValueLiteral } from "./evaluate/value-text.ts";
import { createValueTypes, type ValueTypes } from "./evaluate/value-types.ts";
import type { Problem } from "./tree/problem.ts";
import type { Type } from "./tree/type.ts";
import type { Externals, Value } from "./tree/value.ts";

/** A compiled test package whose values can be evaluated. */
export type TestProgram = {
  readonly evaluation: Evaluation;
  readonly types: ValueTypes;
  readonly value: (name: string) => Value;
  readonly type: (name: string) => Type;
  /** Returns the named value, formatted as a literal. */
  readonly text: (name: string) => string;
};

export type TestProgramOptions = {
  readonly trace?: (line: string) => void;
  readonly externals?: Externals;
} & EvaluateOptions;

/** Compiles `body` as the package `Test/Run`, and prepares it for evaluation. Lints are ignored. */
export function loadTestProgram(body: string, options: TestProgramOptions = {}): TestProgram {
  const name = "Test/Run";
  const source = { path: "run.bosatsu", text: `package ${name}\n\n${body}\n` };
  const { packages, problems } = compile([source], { lints: "warn" });
  const checkedPackage = packages.find(({ resolved }) => resolved.name === name);
  if (checkedPackage === undefined)
    throw new Error([...problems.map(formatOnOneLine), source.text].join("\n"));
  const needed = collectTransitiveImports(packages, name);
  const externals = new Map([
    ...createLibraryExternals(options.trace ?? (() => undefined)),
    ...(options.externals ?? []),
  ]);
  const evaluation = evaluate(needed, externals, options);
  const types = createValueTypes(needed, evaluation);
  const type = (value: string) => {
    const valueType = checkedPackage.valueTypes.get(value);
    if (valueType === undefined) throw new Error(`no value ${value}`);
    return valueType;
  };
  const value = (valueName: string) => evaluation.value(name, valueName);
  return {
    evaluation,
    types,
    value,
    type,
    text: (valueName) => formatValueLiteral(value(valueName), type(valueName), types),
  };
}

function formatOnOneLine(problem: Problem): string {
  return JSON.stringify(problem, (_, field: unknown) =>
    typeof field === "bigint" ? String(field) : field,
  );
}

/**
 * Evaluates each expression after the shared declarations, and returns the results as literals. All are compiled as
 * one package, since compiling costs more than running.
 */
export function evaluateExpressions(
  declarations: string,
  expressions: readonly string[],
  options: TestProgramOptions = {},
): readonly string[] {
  const values = expressions.map((expression, index) => `v${index} = ${expression}`);
  const program = loadTestProgram([declarations, ...values].join("\n\n"), options);
  return expressions.map((_, index) => program.text(`v${index}`));
}
