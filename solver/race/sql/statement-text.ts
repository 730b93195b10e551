import { readToken, type SqlToken } from "./tokens.ts";

/** Returns the words and quoted names in an SQL text, in lower case. */
export function getNames(text: string): readonly string[] {
  return readTokens(text).flatMap((token) => toName(token)?.toLowerCase() ?? []);
}

/**
 * Returns the columns that an UPDATE assigns, in lower case, because a plan does not show them. Returns `undefined` for
 * a statement of another form than `update … set column = …, column = …`.
 */
export function getAssignedColumns(text: string): readonly string[] | undefined {
  const tokens = withoutNested(readTokens(text));
  const isKeyword = (index: number, pattern: RegExp) =>
    pattern.test(tokens[index]?.text ?? "") && !/^(?:\.|as)$/i.test(tokens[index - 1]?.text ?? "");
  const start = tokens.findIndex((_, index) => isKeyword(index, /^set$/i));
  if (!isKeyword(0, /^update$/i) || start < 0) return undefined;
  const columns: string[] = [];
  for (
    let index = start;
    index < tokens.length && !isKeyword(index, /^(?:where|returning)$/i);
    index += 1
  ) {
    if (index > start && tokens[index]?.text !== ",") continue;
    const column = toName(tokens[index + 1]);
    if (column === undefined || tokens[index + 2]?.text !== "=") return undefined;
    columns.push(column.toLowerCase());
  }
  return columns;
}

/** Removes everything between parentheses or brackets, and keeps the closing ones. */
function withoutNested(tokens: readonly SqlToken[]): readonly SqlToken[] {
  let depth = 0;
  return tokens.filter(({ text }) => {
    if (text === "(" || text === "[") depth += 1;
    if (text === ")" || text === "]") depth -= 1;
    return depth === 0;
  });
}

/** Returns the tokens of a text without spaces and comments. A string or name with a doubled quote is one token. */
function readTokens(text: string): readonly SqlToken[] {
  const tokens: SqlToken[] = [];
  for (let offset = 0; offset < text.length; ) {
    const token = readToken(text, offset);
    const last = tokens.at(-1);
    if (token.text[0] === '"' && text[offset - 1] === '"' && last !== undefined)
      tokens[tokens.length - 1] = { ...last, text: last.text + token.text };
    else if (!/^space|Comment$/.test(token.kind)) tokens.push(token);
    offset += token.text.length;
  }
  return tokens;
}

function toName(token: SqlToken | undefined): string | undefined {
  if (token?.kind === "word") return token.text;
  return token?.text[0] === '"' ? token.text.slice(1, -1).replaceAll('""', '"') : undefined;
}
