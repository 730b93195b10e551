import type { ParseProblem } from "../tree/problem-parse.ts";
import type { Words } from "./words.ts";

/** Returns the message for a syntax error. */
export function parseWords(problem: ParseProblem): Words {
  const { expected, found, inside, hint } = problem;
  const message = `Expected ${expected}, but found ${found}${insideWords(inside)}.`;
  return { message, hint };
}

function insideWords(inside: ParseProblem["inside"]): string {
  if (inside === undefined) return "";
  const { line, column } = inside.position;
  return `, in ${inside.construct} starting at ${line}:${column}`;
}
