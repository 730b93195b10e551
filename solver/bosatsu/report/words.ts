import type { ProblemData } from "../tree/problem.ts";
import { positionAt, type Region } from "../tree/source.ts";

/** The words of one problem, without its place. Sentences end with a full stop; code is in backticks. */
export type Words = {
  /** What is wrong, in one sentence, then what was needed and why. */
  readonly message: string;
  /** How to mend it, when we can tell. */
  readonly hint: string | undefined;
};

export type ProblemOf<Code extends ProblemData["code"]> = Extract<
  ProblemData,
  { readonly code: Code }
>;

/** For each code, the function that words such a problem. `text` is the source that it lies in. */
export type Messages = {
  readonly [Code in ProblemData["code"]]: (
    problem: ProblemData & { readonly code: Code },
    text: string,
  ) => Words;
};

export function say(message: string, hint?: string): Words {
  return { message, hint };
}

export function lineOf(text: string, { start }: Region): string {
  return `line ${positionAt(text, start).line}`;
}

export function quoted(text: string): string {
  return `\`${text}\``;
}
