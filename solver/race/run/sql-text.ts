/**
 * What the scheduler knows about an SQL text from its syntax alone:
 * - `query`: one statement that reads or writes rows, and takes a snapshot;
 * - `session-only`: one statement that only changes or shows the session's own state;
 * - `release`: RELEASE SAVEPOINT, which wakes the sessions that wait for the subtransaction;
 * - `end`: a plain COMMIT or ROLLBACK;
 * - `other`: anything else, including a text of several statements.
 */
export type StatementKind = "query" | "session-only" | "release" | "end" | "other";

/** Comments, strings and quoted names. Nested comments are not matched as a whole. */
const quotedPattern =
  /--[^\n\r]*|\/\*[\s\S]*?\*\/|(?<![\w$])[eE]'(?:[^'\\]|\\[\s\S]|'')*'|'(?:[^']|'')*'|"(?:[^"]|"")*"|(?<![\w$])(\$(?:[^\W\d]\w*)?\$)[\s\S]*?\1/g;

const kindPatterns: readonly (readonly [StatementKind, RegExp])[] = [
  ["query", /^[\s(]*(?:select|insert|update|delete|merge|with|values|table)\b/],
  [
    "session-only",
    /^(?:show|savepoint|reset|set(?!\s+(?:constraints|transaction\s+snapshot)\b))\b/,
  ],
  ["release", /^release\b/],
  ["end", /^(?:commit|end|rollback|abort)(?:\s+(?:work|transaction))?$/],
];

export function getStatementKind(text: string): StatementKind {
  const normalizedSql = normalizeSql(text).replace(/[\s;]+$/, "");
  // Whether a backslash escapes a following quote depends on a server setting.
  const isAmbiguous =
    /\*\/|['$]\w*\$|'/.test(normalizedSql) || (text.includes("\\'") && text.includes(";"));
  const hasNestedComment = /\/\*(?:(?!\*\/)[\s\S])*\/\*/.test(text);
  if (isAmbiguous || hasNestedComment || normalizedSql.includes(";")) return "other";
  return kindPatterns.find(([, pattern]) => pattern.test(normalizedSql))?.[0] ?? "other";
}

/** Returns a text in lower case and without comments, with `?` for each string and quoted name. */
export function normalizeSql(text: string): string {
  return text
    .replace(quotedPattern, (match) => (/^(?:--|\/\*)/.test(match) ? " " : " ? "))
    .trim()
    .toLowerCase();
}

/**
 * Returns whether an SQL text does several things that no other participant can be scheduled between: several queries,
 * a query and its commit, or a call of code that may contain those.
 */
export function isCompound(text: string, isAutocommit: boolean): boolean {
  const statements = normalizeSql(text)
    .split(";")
    .map((statement) => statement.trim());
  const queries = statements.filter((statement) => getStatementKind(statement) === "query");
  const isCommitted =
    queries.length > 0 && statements.some((statement) => /^(?:commit|end)\b/.test(statement));
  const runsStoredCode = statements.some((statement) => /^(?:do|call|execute)\b/.test(statement));
  const opensTransaction = /^(?:begin|start)\b/.test(statements[0] ?? "");
  return (
    queries.length > 1 ||
    isCommitted ||
    (isAutocommit && !opensTransaction && (runsStoredCode || queries.length > 0))
  );
}

const literalPattern = new RegExp(
  String.raw`(?<=\b(?:savepoint|rollback\s+to|release)\s+)(?!savepoint\b)(?:\w+|"[^"]*")|${quotedPattern.source}|(?<![\w$.])(?:\d+\.\d+|\d{6,})(?:e[-+]?\d+)?`,
  "gi",
);

/**
 * Replaces each value that a client may have written into a text: strings, long numbers, fractions, comments
 * and savepoint names. `replace` receives the value and its index.
 */
export function replaceLiterals(
  text: string,
  replace: (value: string, index: number) => string,
): string {
  let count = 0;
  return text.replace(literalPattern, (match: string, _tag: unknown, offset: number) => {
    const isName =
      match.startsWith('"') && !/(?:savepoint|to|release)\s+$/i.test(text.slice(0, offset));
    if (isName) return match;
    count += 1;
    return replace(match, count - 1);
  });
}
