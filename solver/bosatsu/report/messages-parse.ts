import type { ParseProblem } from "../tree/problem-parse.ts";
import type { ProblemMessage } from "./message.ts";

/** Returns the message for a syntax error. */
export function describeSyntaxError(problem: ParseProblem): ProblemMessage {
  const { expected, found, inside, hint } = problem;
  const message = `Expected ${expected}, but found ${found}${describeEnclosingConstruct(inside)}.`;
  return { message, hint };
}

function describeEnclosingConstruct(inside: ParseProblem["inside"]): string {
  if (inside === undefined) return "";
  const { line, column } = inside.position;
  return `, in ${inside.construct} starting at ${line}:${column}`;
}
