import { getStatementKind, normalizeSql } from "./sql-text.ts";
import { readToken } from "./tokens.ts";

/**
 * Returns a query with `for update` after its last clause, before any final semicolon or comment. Returns `undefined`
 * for a text that is not one query, and for a query that writes or already ends with that lock.
 */
export function addForUpdate(text: string): string | undefined {
  const sql = normalizeSql(text);
  const isRead = getStatementKind(text) === "query" && /^[\s(]*(?:select|with|table)\b/.test(sql);
  if (!isRead || /\bfor\s+update\b[^)]*$|\b(?:insert|merge)\s+into\b|\bdelete\s+from\b/.test(sql))
    return undefined;
  let end = 0;
  for (let offset = 0; offset < text.length; ) {
    const { kind, text: token } = readToken(text, offset);
    offset += token.length;
    if (kind === "word" || kind === "quoted" || (kind === "symbol" && token !== ";")) end = offset;
  }
  return `${text.slice(0, end)} for update${text.slice(end)}`;
}
