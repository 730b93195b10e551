import type { Position } from "./source.ts";

/** A syntax error. */
export type ParseProblem = {
  readonly code: "ParseFailure";
  /** A description of the expected input, such as "an expression" or "`:`". */
  readonly expected: string;
  /** A description of the actual input: a word, a character, "the end of the line" or "the end of the file". */
  readonly found: string;
  /** The enclosing construct and its start position. */
  readonly enclosingConstruct:
    | { readonly construct: string; readonly start: number; readonly position: Position }
    | undefined;
  /** How to fix it, for a common mistake. */
  readonly hint: string | undefined;
};
