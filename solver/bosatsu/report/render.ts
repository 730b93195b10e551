import type { Problem } from "../tree/problem.ts";
import { isLint, type ProblemData } from "../tree/problem.ts";
import { getLineAndColumn } from "../tree/source.ts";
import type { MessageFormatters, ProblemMessage } from "./message.ts";
import { checkMessages } from "./messages-check.ts";
import { declarationMessages } from "./messages-declaration.ts";
import { kindMessages } from "./messages-kind.ts";
import { describeSyntaxError } from "./messages-parse.ts";
import { recursionMessages } from "./messages-recursion.ts";
import { resolveMessages } from "./messages-resolve.ts";
import { typeMessages } from "./messages-type.ts";
import { formatSnippet } from "./snippet.ts";

/**
 * Formats a problem: position, code, message, source line with carets, and hint. `text` is the source
 * at `problem.path`. Every line ends in `\n`.
 */
export function renderProblem(problem: Problem, text: string): string {
  const { line, column } = getLineAndColumn(text, problem.region.start);
  const { message, hint } = getProblemMessage(problem, text);
  const location = `${problem.path}:${line}:${column}`;
  if (problem.code === "ImportHasErrors") return `${location}: ${problem.code}: ${message}\n`;
  const lines = [
    `${location}: ${problem.code}${isLint(problem) ? " (lint)" : ""}`,
    message,
    "",
    ...formatSnippet(text, problem.region).map((it) => `  ${it}`),
  ];
  if (hint !== undefined) lines.push("", `Hint: ${hint}`);
  return lines.map((it) => `${it}\n`).join("");
}

/** Returns a problem's message and hint, without its location. */
export function getProblemMessage<Code extends Problem["code"]>(
  problem: ProblemData & { readonly code: Code },
  text: string,
): ProblemMessage {
  const code: Code = problem.code;
  return messageFormatters[code](problem, text);
}

/** The formatter for each problem code. Its TypeScript type ensures that no code is missing. */
export const messageFormatters: MessageFormatters = {
  ParseFailure: describeSyntaxError,
  ...resolveMessages,
  ...declarationMessages,
  ...kindMessages,
  ...typeMessages,
  ...recursionMessages,
  ...checkMessages,
};
