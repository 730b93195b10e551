import { readToken, type SqlToken } from "./tokens.ts";

/**
 * What the scheduler knows about an SQL text from its syntax alone:
 * - `query`: one statement that reads or writes rows, and takes a snapshot;
 * - `session-only`: one statement that only changes or shows the session's own state;
 * - `release`: RELEASE SAVEPOINT, which wakes the sessions that wait for the subtransaction;
 * - `end`: a plain COMMIT or ROLLBACK;
 * - `other`: anything else, including a text of several statements.
 */
export type StatementKind = "query" | "session-only" | "release" | "end" | "other";

/** A comment, a string or quoted name, the rest of a text after an unclosed delimiter, or the code between those. */
type Segment = { readonly kind: "comment" | "quoted" | "unclosed" | "code"; readonly text: string };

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
  const [statement = "", ...others] = readStatements(text) ?? [];
  if (others.some((other) => other !== "")) return "other";
  return kindPatterns.find(([, pattern]) => pattern.test(statement))?.[0] ?? "other";
}

/**
 * Returns the parts of a text between its semicolons, as `normalizeSql` writes them, or `undefined` if the text alone
 * does not determine them.
 */
export function readStatements(text: string): readonly string[] | undefined {
  const segments = readSegments(text);
  // Whether a backslash escapes a quote in an ordinary string depends on standard_conforming_strings, and on whether the
  // string continues an escape string.
  const isAmbiguous = ({ kind, text: part }: Segment) =>
    kind === "unclosed" || (part.startsWith("'") && part.includes("\\'") && text.includes(";"));
  if (segments.some(isAmbiguous)) return undefined;
  return normalizeSegments(segments)
    .split(";")
    .map((statement) => statement.trim());
}

/** Returns a text in lower case and without comments, with `?` for each string and quoted name. */
export function normalizeSql(text: string): string {
  return normalizeSegments(readSegments(text));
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

/** Savepoint names, fractions and long numbers. */
const unquotedValuePattern =
  /(?<=\b(?:savepoint|rollback\s+to|release)\s+)(?!savepoint\b)\w+|(?<![\w$.])(?:\d+\.\d+|\d{6,})(?:e[-+]?\d+)?/gi;

/** The start of a statement up to the name of its cursor, which Django derives from a thread id and a counter. */
const beforeCursorNamePattern = /^\s*(?:declare\s+|close\s+|(?:fetch|move)\s[\w\s-]*)$/i;

/**
 * Replaces each value that a client may have written into a text: strings, long numbers, fractions, comments
 * and the names of savepoints and cursors. `replace` receives the value and its index.
 */
export function replaceLiterals(
  text: string,
  replace: (value: string, index: number) => string,
): string {
  let count = 0;
  const replaceNext = (value: string) => replace(value, count++);
  return readSegments(text)
    .map(({ kind, text: part }, index, segments) => {
      if (kind === "code" || kind === "unclosed")
        return part.replace(unquotedValuePattern, replaceNext);
      const before = segments[index - 1]?.text ?? "";
      const isName =
        part.startsWith('"') &&
        !/(?:savepoint|to|release)\s+$/i.test(before) &&
        !(index === 1 && beforeCursorNamePattern.test(before));
      return isName ? part : replaceNext(part);
    })
    .join("");
}

function readSegments(text: string): readonly Segment[] {
  const segments: Segment[] = [];
  for (let offset = 0; offset < text.length; ) {
    const token = readToken(text, offset);
    offset += token.text.length;
    const kind = getSegmentKind(token);
    const last = segments.at(-1);
    // A string or name with a doubled quote inside consists of several tokens.
    const continuesLast =
      last?.kind === kind &&
      (kind === "code" || (/^['"]/.test(token.text) && last.text[0] === token.text[0]));
    if (continuesLast) segments[segments.length - 1] = { kind, text: last.text + token.text };
    else segments.push({ kind, text: token.text });
  }
  return segments;
}

function getSegmentKind({ kind, isUnclosed }: SqlToken): Segment["kind"] {
  if (isUnclosed) return "unclosed";
  if (kind === "lineComment" || kind === "blockComment") return "comment";
  return kind === "quoted" ? "quoted" : "code";
}

function normalizeSegments(segments: readonly Segment[]): string {
  return segments
    .map(({ kind, text }) => {
      if (kind === "comment") return " ";
      return kind === "quoted" ? " ? " : text;
    })
    .join("")
    .trim()
    .toLowerCase();
}
