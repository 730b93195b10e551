import { evaluate, missingExternals } from "../evaluate/evaluate.ts";
import { libraryExternals } from "../evaluate/externals.ts";
import { EvaluationLimit } from "../evaluate/limit.ts";
import { neededBy } from "../evaluate/needed.ts";
import { valueText } from "../evaluate/value-text.ts";
import { valueTypes } from "../evaluate/value-types.ts";
import { typeText } from "../report/type-text.ts";
import type { Source } from "../tree/source.ts";
import { ask } from "./ask.ts";

/** Evaluates an expression, and returns its value and type as text, or the error. */
export function evaluateExpression(
  sources: readonly Source[],
  expression: string,
  trace: (line: string) => void,
): { readonly text: string } | { readonly fault: string } {
  const asked = ask(sources, expression);
  if (!asked.ok) return { fault: asked.faults.map((it) => `${it}\n`).join("") };
  const { name, packages, type } = asked;
  const owner = asked.package.resolved.name;
  const needed = neededBy(packages, owner);
  const externals = libraryExternals(trace);
  const missing = missingExternals(needed, externals);
  if (missing.length > 0)
    return { fault: `No implementation is available for the external ${missing.join(", ")}.\n` };
  try {
    const evaluation = evaluate(needed, externals);
    const value = valueText(evaluation.value(owner, name), type, valueTypes(packages, evaluation));
    return { text: `${value}: ${typeText(type)}\n` };
  } catch (thrown) {
    if (!(thrown instanceof EvaluationLimit)) throw thrown;
    return { fault: `${thrown.message}.\n` };
  }
}
