import type { GroupProblem } from "../delivery/apply.ts";
import type { DecodeProblem } from "../delivery/decode-events.ts";

/** Explains why an events file is invalid, and where. */
export function decodeWords(path: string, problem: DecodeProblem): string {
  if (problem.code === "json") {
    return `${path}:${problem.line}:${problem.column}: invalid JSON: ${problem.message}`;
  }
  return `${path}: ${problem.path}: ${shapeWords(problem)}`;
}

export function shapeWords({
  expected,
  found,
  mend,
}: Extract<DecodeProblem, { code: "shape" }>): string {
  return `expected ${expected}, found ${found}. ${mend}`;
}

export function renamedWords({ id, stored, offered }: GroupProblem): string {
  return `${id} is called "${stored}" in the ledger and "${offered}" in the file`;
}
