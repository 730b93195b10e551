import { evaluate, findMissingExternals } from "../evaluate/evaluate.ts";
import { createLibraryExternals } from "../evaluate/externals.ts";
import { EvaluationLimit } from "../evaluate/limit.ts";
import { collectTransitiveImports } from "../evaluate/transitive-imports.ts";
import { formatValueLiteral } from "../evaluate/value-text.ts";
import { createValueTypes } from "../evaluate/value-types.ts";
import { formatType } from "../report/type-text.ts";
import type { Result } from "../tree/result.ts";
import type { Source } from "../tree/source.ts";
import { compileExpression } from "./compile-expression.ts";

/** Evaluates an expression, and returns its value and type as text, or the error. */
export function evaluateExpression(
  sources: readonly Source[],
  expression: string,
  trace: (line: string) => void,
): Result<string, string> {
  const compiledExpression = compileExpression(sources, expression);
  if (!compiledExpression.ok)
    return { ok: false, error: compiledExpression.error.map((it) => `${it}\n`).join("") };
  const { name, packages, type } = compiledExpression.value;
  const owner = compiledExpression.value.package.resolved.name;
  const needed = collectTransitiveImports(packages, owner);
  const externals = createLibraryExternals(trace);
  const missing = findMissingExternals(needed, externals);
  if (missing.length > 0)
    return {
      ok: false,
      error: `No implementation is available for the external ${missing.join(", ")}.\n`,
    };
  try {
    const evaluation = evaluate(needed, externals);
    const value = formatValueLiteral(
      evaluation.value(owner, name),
      type,
      createValueTypes(packages, evaluation),
    );
    return { ok: true, value: `${value}: ${formatType(type)}\n` };
  } catch (thrown) {
    if (!(thrown instanceof EvaluationLimit)) throw thrown;
    return { ok: false, error: `${thrown.message}.\n` };
  }
}
