import type { ParseProblem } from "../tree/problem-parse.ts";
import type { ProblemMessage } from "./message.ts";

/** Returns the message for a syntax error. */
export function describeSyntaxError(problem: ParseProblem): ProblemMessage {
  const { expected, found, enclosingConstruct, hint } = problem;
  const message = `Expected ${expected}, but found ${found}${describeEnclosingConstruct(enclosingConstruct)}.`;
  return { message, hint };
}

function describeEnclosingConstruct(
  enclosingConstruct: ParseProblem["enclosingConstruct"],
): string {
  if (enclosingConstruct === undefined) return "";
  const { line, column } = enclosingConstruct.position;
  return `, in ${enclosingConstruct.construct} starting at ${line}:${column}`;
}
