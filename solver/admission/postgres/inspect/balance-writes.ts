import { isBlank, scanTokens } from "@receipts/postgres/sql-tokens.ts";

// A batch fails if the user's SQL changes one of its own balances. Other rows are not read, so only the SQL shows that.

type BalanceColumn = {
  readonly schema: string;
  readonly name: string;
  readonly balance: { readonly name: string };
};

/** The state of the statement within one pair of parentheses. `columns` is the list in `set (a, b) = …`. */
type Level = { readonly writesTable: boolean; readonly clause: "set" | "columns" | "other" };

const initialLevel: Level = { writesTable: false, clause: "other" };

/** Captures the content of a string, which may be a function's body or dynamic SQL. */
const stringPattern = /^(?:(\$[^$]*\$)(.*)\1|e?'(.*)')$/is;

/** Returns whether a statement in this SQL, or in one of its strings, assigns the table's balance column. */
export function assignsBalance(table: BalanceColumn, sql: string): boolean {
  if (!/\bset\b/i.test(sql)) return false;
  const tokens = Array.from(scanTokens(sql))
    .filter((token) => !isBlank(token))
    .map(({ text }) => text.toLowerCase());
  return (
    listAssignedColumns(table, tokens).some((column) => isName(column, table.balance.name)) ||
    tokens.some((token) => assignsBalance(table, readString(token)))
  );
}

/** Lists the table's columns in the `set` clauses of `update`, `merge` and `insert … on conflict`. */
function listAssignedColumns(table: BalanceColumn, tokens: readonly string[]): readonly string[] {
  const columns: string[] = [];
  const outer: Level[] = [];
  let level = initialLevel;
  for (const [at, token] of tokens.entries()) {
    const startsItem = level.clause === "set" && ["set", ","].includes(tokens[at - 1] ?? "");
    if (["(", "["].includes(token)) {
      outer.push(level);
      level = startsItem ? { writesTable: true, clause: "columns" } : initialLevel;
    } else if ([")", "]"].includes(token)) level = outer.pop() ?? level;
    else if (startsItem || level.clause === "columns") columns.push(token);
    else level = advance(level, table, tokens, at);
  }
  return columns;
}

/** Returns the state after the token at an index. */
function advance(level: Level, table: BalanceColumn, tokens: readonly string[], at: number): Level {
  const token = tokens[at];
  if (token === ";") return initialLevel;
  if (token === "into" || (token === "update" && tokens[at + 1] !== "set"))
    return { writesTable: namesTable(table, tokens.slice(at + 1, at + 5)), clause: "other" };
  if (token === "set" && level.writesTable) return { ...level, clause: "set" };
  const endsClause = token === "returning" || (token === "from" && tokens[at - 1] !== "distinct");
  return endsClause ? { ...level, clause: "other" } : level;
}

/** Returns whether the tokens start with `[only] [SCHEMA.]TABLE`. */
function namesTable({ schema, name }: BalanceColumn, tokens: readonly string[]): boolean {
  const [first, separator, second] = tokens[0] === "only" ? tokens.slice(1) : tokens;
  return separator === "." ? isName(first, schema) && isName(second, name) : isName(first, name);
}

function isName(token: string | undefined, name: string): boolean {
  const lowercase = name.toLowerCase();
  return token === lowercase || token === `"${lowercase.replaceAll('"', '""')}"`;
}

/** Returns the empty string for any other token. */
function readString(token: string): string {
  const [, , body, quoted = ""] = stringPattern.exec(token) ?? [];
  return body ?? quoted.replaceAll("''", "'");
}
