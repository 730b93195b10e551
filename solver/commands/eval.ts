import type { CommandContext } from "@receipts/command-line/context.ts";
import { success } from "@receipts/formats/result.ts";
import { evaluate, findMissingExternals } from "../bosatsu/evaluate/evaluate.ts";
import { createLibraryExternals } from "../bosatsu/evaluate/externals.ts";
import { EvaluationLimit } from "../bosatsu/evaluate/limit.ts";
import { collectTransitiveImports } from "../bosatsu/evaluate/transitive-imports.ts";
import { formatValueLiteral } from "../bosatsu/evaluate/value-text.ts";
import { valueToJson } from "../bosatsu/evaluate/value-to-json.ts";
import { createValueTypes } from "../bosatsu/evaluate/value-types.ts";
import { ioExternals } from "../program/actions.ts";
import { findValue, type ResolvedValue } from "./find-value.ts";
import { readSources } from "./sources.ts";
import { createFailure, reportErrors, type TaskResult } from "./task-result.ts";

type EvalOptions = {
  readonly value: string;
  readonly paths: readonly string[];
  readonly warn: boolean;
  readonly format: "text" | "json";
  readonly numbers: boolean;
  /** The maximum number of steps (function calls and loop iterations). Unlimited by default. */
  readonly steps: number | undefined;
};

/** Evaluates and prints a top-level value or an expression, and returns the exit status. */
export async function evalValue(options: EvalOptions, context: CommandContext): Promise<0 | 2> {
  const formatted = await evaluateAndFormat(options, context);
  if (!formatted.ok) return reportErrors(context, formatted.error);
  context.out(`${formatted.value}\n`);
  return 0;
}

type FormattedValue = TaskResult<string>;

async function evaluateAndFormat(
  { value: name, paths, warn, format, numbers, steps }: EvalOptions,
  { files, error }: CommandContext,
): Promise<FormattedValue> {
  const target = isValueName(name, paths)
    ? findValue(files, name, paths, warn ? (lint) => error(`${lint}\n`) : undefined)
    : await findExpression(files, name, paths);
  if (!target.ok) return target;
  const printers = createValuePrinters(target.value, { name, steps }, (line) => error(`${line}\n`));
  return format === "text" ? printers.text() : printers.json(numbers ? "numbers" : "text");
}

/** Returns whether the text is `PACKAGE` or `PACKAGE::name` rather than an expression. */
export function isValueName(text: string, paths: readonly string[]): boolean {
  if (!/^[A-Z]\w*(?:\/[A-Z]\w*)*(?:::.+)?$/.test(text)) return false;
  return paths.length > 0 || /\/|::/.test(text);
}

async function findExpression(
  files: CommandContext["files"],
  expression: string,
  paths: readonly string[],
): Promise<TaskResult<ResolvedValue>> {
  const { compileExpression } = await import("../bosatsu/expression/compile-expression.ts");
  const loaded = readSources(files, paths);
  return loaded.ok ? compileExpression(loaded.value, expression) : loaded;
}

/** Formats a value as a Bosatsu literal or as JSON, on demand. */
type ValuePrinters = {
  readonly text: () => FormattedValue;
  readonly json: (ints: "numbers" | "text") => FormattedValue;
};

/** Evaluates a value once and returns its printers. `trace` receives the program's trace lines. */
export function createValuePrinters(
  target: ResolvedValue,
  { name, steps }: { readonly name: string; readonly steps: number | undefined },
  trace: (line: string) => void,
): ValuePrinters {
  const { package: owningPackage, packages, type } = target;
  const requiredPackages = collectTransitiveImports(packages, owningPackage.resolved.name);
  const externals = new Map([...createLibraryExternals(trace), ...ioExternals]);
  const missing = findMissingExternals(requiredPackages, externals);
  const createFailingPrinters = (failure: TaskResult<never>): ValuePrinters => ({
    text: () => failure,
    json: () => failure,
  });
  if (missing.length > 0) {
    return createFailingPrinters(
      createFailure(`No host implementation is available for ${missing.join(", ")}.`),
    );
  }
  // Values are lazy, so formatting one may also reach a limit.
  const catchLimit = <Value>(work: () => TaskResult<Value>): TaskResult<Value> => {
    try {
      return work();
    } catch (thrown) {
      if (!(thrown instanceof EvaluationLimit)) throw thrown;
      return createFailure(`${name}: ${thrown.message}.`);
    }
  };
  const evaluated = catchLimit(() => {
    const evaluation = evaluate(
      requiredPackages,
      externals,
      steps === undefined ? {} : { stepsMax: steps },
    );
    const value = evaluation.value(owningPackage.resolved.name, target.name);
    return success({ value, types: createValueTypes(packages, evaluation) });
  });
  if (!evaluated.ok) return createFailingPrinters(evaluated);
  const { value, types } = evaluated.value;
  return {
    text: () => catchLimit(() => ({ ok: true, value: formatValueLiteral(value, type, types) })),
    json: (ints) =>
      catchLimit(() => {
        const encoded = valueToJson(value, type, types, { ints });
        if (encoded.ok) return encoded;
        const { pointer, message } = encoded.error;
        return createFailure(`${pointer === "" ? "The value" : pointer}: ${message}.`);
      }),
  };
}
