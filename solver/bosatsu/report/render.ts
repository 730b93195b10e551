import type { Problem } from "../tree/problem.ts";
import { isLint, type ProblemData } from "../tree/problem.ts";
import { positionAt } from "../tree/source.ts";
import { snippet } from "./snippet.ts";
import type { Messages, Words } from "./words.ts";
import { checkWords } from "./words-check.ts";
import { declarationWords } from "./words-declaration.ts";
import { kindWords } from "./words-kind.ts";
import { parseWords } from "./words-parse.ts";
import { recursionWords } from "./words-recursion.ts";
import { resolveWords } from "./words-resolve.ts";
import { typeWords } from "./words-type.ts";

/**
 * Formats a problem: position, code, message, source line with carets, and hint. `text` is the source
 * at `problem.path`. Every line ends in `\n`.
 */
export function render(problem: Problem, text: string): string {
  const { line, column } = positionAt(text, problem.region.start);
  const { message, hint } = wordsOf(problem, text);
  const place = `${problem.path}:${line}:${column}`;
  if (problem.code === "ImportHasErrors") return `${place}: ${problem.code}: ${message}\n`;
  const lines = [
    `${place}: ${problem.code}${isLint(problem) ? " (lint)" : ""}`,
    message,
    "",
    ...snippet(text, problem.region).map((it) => `  ${it}`),
  ];
  if (hint !== undefined) lines.push("", `Hint: ${hint}`);
  return lines.map((it) => `${it}\n`).join("");
}

/** Returns what is wrong with a program, in sentences, without the place. */
export function wordsOf<Code extends Problem["code"]>(
  problem: ProblemData & { readonly code: Code },
  text: string,
): Words {
  const code: Code = problem.code;
  return messages[code](problem, text);
}

/** The type checker ensures that every code has a message. */
export const messages: Messages = {
  ParseFailure: parseWords,
  ...resolveWords,
  ...declarationWords,
  ...kindWords,
  ...typeWords,
  ...recursionWords,
  ...checkWords,
};
