import type { CheckProblem } from "./problem-check.ts";
import type { ParseProblem } from "./problem-parse.ts";
import type { ResolveProblem } from "./problem-resolve.ts";
import type { TypeProblem } from "./problem-type.ts";
import type { Region } from "./source.ts";

/**
 * An error or lint in the user's program, as data. Its message is formatted in report/. `code` must not change,
 * because test cases and stored results refer to it.
 */
export type Problem = ProblemData & {
  readonly path: string;
  /** The location that the message points to. A problem with a whole package points to its `package` line. */
  readonly region: Region;
};

export type ProblemData = ParseProblem | ResolveProblem | TypeProblem | CheckProblem;

/** The codes of lints, which are errors by default and warnings if the caller asks. */
const lintCodes: ReadonlySet<string> = new Set([
  "ExposesMismatch",
  "UnknownDefined",
  "UnusedImport",
  "UnusedLets",
  "UnusedLet",
  "UnreachableBranches",
  "ShadowedBindingType",
  "NoRecursiveCall",
  "TailRecursiveRecur",
  "TodoUsage",
  "MoreLints",
]);

export function isLint(problem: Problem): boolean {
  return lintCodes.has(problem.code);
}
