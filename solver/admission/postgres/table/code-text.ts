import { isBlank, isComment, scanTokens } from "@receipts/postgres/sql-tokens.ts";

/** Matches SQL in which a string may be code: a `do` block, or a function that it creates. */
const nestedCodePattern = /\bdo\b(?!\s+(?:nothing|update)\b)|\b(?:function|procedure)\b/i;

/** Returns SQL without its comments and strings, or as it is if one of the strings may be code. */
export function omitLiterals(sql: string): string {
  const tokens = Array.from(scanTokens(sql));
  // Whether a backslash escapes a quote depends on `standard_conforming_strings`.
  if (tokens.some(({ text, isUnclosed }) => isUnclosed || /^'.*\\'/s.test(text))) return sql;
  const code = tokens
    .map((token) => {
      const isString = token.kind === "quoted" && !token.text.startsWith('"');
      return isString || isComment(token) ? " " : token.text;
    })
    .join("");
  return nestedCodePattern.test(code) ? sql : code;
}

/** Returns the code in a result of `pg_get_functiondef`, without its first words and the quotes around the body. */
export function readFunctionCode(definition: string): string {
  const tokens = Array.from(scanTokens(definition)).filter((token) => !isBlank(token));
  const body = tokens.find(
    ({ text }, at) => tokens[at - 1]?.text === "AS" && text[0] === "$",
  )?.text;
  if (body === undefined) return definition.replace(/^CREATE OR REPLACE \w+/, "");
  const tagLength = body.indexOf("$", 1) + 1;
  // A default argument is code too.
  const head = definition.slice(0, definition.indexOf(body)).replace(/^CREATE OR REPLACE \w+/, "");
  return `${head}\n${body.slice(tagLength, -tagLength)}`;
}
