import type { GroupProblem } from "../delivery/apply.ts";
import type { DecodeProblem } from "../delivery/decode-events.ts";

/** Explains why an events file is invalid, and where. */
export function formatDecodeProblem(path: string, problem: DecodeProblem): string {
  if (problem.code === "json") {
    return `${path}:${problem.line}:${problem.column}: invalid JSON: ${problem.message}`;
  }
  return `${path}: ${problem.path}: ${formatShapeProblem(problem)}`;
}

export function formatShapeProblem({
  expected,
  found,
  mend: hint,
}: Extract<DecodeProblem, { code: "shape" }>): string {
  return `expected ${expected}, found ${found}. ${hint}`;
}

/** Describes a group or member whose name in the file differs from its name in the ledger. */
export function formatRenamedProblem({ id, stored, offered }: GroupProblem): string {
  return `${id} is called "${stored}" in the ledger and "${offered}" in the file`;
}
