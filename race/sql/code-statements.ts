// Splits the body of a function, or a query text, into its statements.

import { isBlank, scanTokens } from "@receipts/postgres/sql-tokens.ts";
import { toName } from "./tokens.ts";

export type CodeToken = {
  readonly text: string;
  readonly offset: number;
  /** A keyword, a name or a symbol, in lower case. A quoted name keeps its quotes. */
  readonly word: string;
  /** The name that it may be, in lower case. */
  readonly name: string | undefined;
};

/** A statement, or the head of one that has a body, as in `if found then`. */
export type CodeStatement = {
  /** Where it starts, with its label. */
  readonly offset: number;
  /** Its first word after the label. */
  readonly opening: string;
  /** Its tokens from that word on, without a semicolon. */
  readonly tokens: readonly CodeToken[];
  readonly text: string;
};

/** For each word that opens a PL/pgSQL statement with a body, the word that ends its head. */
const headEnds = new Map([
  ...["if", "elsif", "elseif", "case", "when"].map((word) => [word, "then"] as const),
  ...["for", "foreach", "while"].map((word) => [word, "loop"] as const),
  ...["declare", "begin", "else", "loop", "exception"].map((word) => [word, word] as const),
]);

/** The number of tokens in `<<label>>`. */
const labelLength = 5;

export function readCodeStatements(code: string, isProcedural: boolean): readonly CodeStatement[] {
  const tokens = readCodeTokens(code);
  const statements: CodeStatement[] = [];
  // Options such as #variable_conflict may precede the outermost block.
  let start = isProcedural ? tokens.findIndex(({ word }) => /^(?:declare|begin)$/.test(word)) : 0;
  while (start >= 0 && start < tokens.length) {
    const head = tokens[start]?.word === "<" ? start + labelLength : start;
    const opening = tokens[head]?.word ?? "";
    const closing = (isProcedural && headEnds.get(opening)) || ";";
    const end = findOutermost(tokens, head, closing);
    const own = tokens.slice(head, closing === ";" ? end : end + 1);
    const [first, last] = [own[0], own.at(-1)];
    if (first !== undefined && last !== undefined) {
      const text = code.slice(first.offset, last.offset + last.text.length);
      statements.push({ offset: tokens[start]?.offset ?? 0, opening, tokens: own, text });
    }
    start = end + 1;
  }
  return statements;
}

/** Lists the names that precede a parenthesis. */
export function listCalls(tokens: readonly CodeToken[]): readonly string[] {
  return tokens.flatMap(({ name }, index) => (tokens[index + 1]?.word === "(" && name) || []);
}

export function readCodeTokens(code: string): readonly CodeToken[] {
  const tokens: CodeToken[] = [];
  let offset = 0;
  for (const token of scanTokens(code)) {
    const { text } = token;
    if (!isBlank(token))
      tokens.push({ text, offset, word: text.toLowerCase(), name: toName(token)?.toLowerCase() });
    offset += text.length;
  }
  return tokens;
}

/** Returns the index of the next token that is `word` outside parentheses and brackets, or else the number of tokens. */
function findOutermost(tokens: readonly CodeToken[], from: number, word: string): number {
  let depth = 0;
  for (let index = from; index < tokens.length; index += 1) {
    const current = tokens[index]?.word;
    if (depth === 0 && current === word) return index;
    if (current === "(" || current === "[") depth += 1;
    if (current === ")" || current === "]") depth -= 1;
  }
  return tokens.length;
}
