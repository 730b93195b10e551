import type { ProblemData } from "../tree/problem.ts";
import { getLineAndColumn, type Region } from "../tree/source.ts";

/** The message for one problem, without its location. Sentences end with a full stop, and code is in backticks. */
export type ProblemMessage = {
  /** One sentence that says what is wrong, optionally followed by what was expected and why. */
  readonly message: string;
  /** How to fix it, if known. */
  readonly hint: string | undefined;
};

export type ProblemOf<Code extends ProblemData["code"]> = Extract<
  ProblemData,
  { readonly code: Code }
>;

/** For each code, the function that formats such a problem. `text` is the source that contains it. */
export type MessageFormatters = {
  readonly [Code in ProblemData["code"]]: (
    problem: ProblemData & { readonly code: Code },
    text: string,
  ) => ProblemMessage;
};

export function createMessage(message: string, hint?: string): ProblemMessage {
  return { message, hint };
}

export function formatLineNumber(text: string, { start }: Region): string {
  return `line ${getLineAndColumn(text, start).line}`;
}

export function quoteCode(text: string): string {
  return `\`${text}\``;
}
