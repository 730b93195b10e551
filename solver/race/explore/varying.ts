import type { TakenTurn } from "../run/run-order.ts";
import type { Table } from "../run/schema.ts";
import type { Answered, SessionAnswer } from "../run/session.ts";
import { changesOf, type Rows } from "./changes.ts";

/** Values that differ between runs, such as times, by table column or by place in a statement. */
export type Varying = {
  readonly columns: Set<string>;
  readonly places: Set<string>;
};

export const columnKey = (table: number, number: number): string => `${table} ${number}`;
export const placeKey = (text: string, what: "column" | "parameter", at: number): string =>
  `${what} ${at} ${text}`;

/** Returns a parameter's text for the result. The parameter may contain bigints. */
export function parameterText(value: unknown): string | null {
  if (value === null || value === undefined) return null;
  return typeof value === "string" ? value : JSON.stringify(value, exactly);
}

function exactly(_: string, value: unknown): unknown {
  return typeof value === "bigint" ? String(value) : value;
}

/**
 * Compares a turn with its earlier run, and records which values vary. Returns a reason when more than values
 * differ: the code is then not deterministic.
 */
export function compareTurns(
  before: TakenTurn,
  now: TakenTurn,
  varying: Varying,
  tables: readonly Table[],
): string | undefined {
  const { text } = before.statement;
  if (now.statement.text !== text) {
    return `it sent another statement the next time: ${text}, then ${now.statement.text}`;
  }
  for (const [at, value] of before.statement.parameters.entries()) {
    if (parameterText(value) !== parameterText(now.statement.parameters[at])) {
      varying.places.add(placeKey(text, "parameter", at));
    }
  }
  const answers = before.answers.map(([who, answer], at): boolean => {
    const [whose, other] = now.answers[at] ?? [];
    return who === whose && other !== undefined && areAlike(text, [answer, other], varying);
  });
  if (before.answers.length !== now.answers.length || answers.includes(false)) {
    return `it got a different answer the next time: ${text}`;
  }
  const [one, other] = [before.seen?.committed, now.seen?.committed];
  if (one === undefined || other === undefined) return undefined;
  const isSame = tables.every((table, at) => {
    const changes = [one, other].map((seen) => changesOf(seen.before[at], seen.after[at]));
    return (["removed", "added"] as const).every((what) =>
      compareRows(
        table,
        changes.map((change) => change[what]),
        varying,
      ),
    );
  });
  if (isSame) return undefined;
  return `it left other rows the next time: ${text}`;
}

function areAlike(
  text: string,
  [one, other]: readonly [SessionAnswer, SessionAnswer],
  varying: Varying,
): boolean {
  if ("refused" in one || "refused" in other) {
    return "refused" in one && "refused" in other && one.refused === other.refused;
  }
  if (one.done !== other.done || one.rows.length !== other.rows.length) return false;
  for (const [row, values] of one.rows.entries()) {
    for (const [at, value] of values.entries()) {
      if (value !== other.rows[row]?.[at]) noteColumn(text, one, at, varying);
    }
  }
  return true;
}

function noteColumn(text: string, { columns }: Answered, at: number, varying: Varying): void {
  const column = columns?.[at];
  if (column === undefined || column.table === 0) varying.places.add(placeKey(text, "column", at));
  else varying.columns.add(columnKey(column.table, column.number));
}

/** Records the columns that vary. Returns false when the numbers of rows differ. */
function compareRows(
  { oid, numbers }: Table,
  [one = [], other = []]: readonly Rows[],
  varying: Varying,
): boolean {
  if (one.length !== other.length) return false;
  for (const [at, row] of one.entries()) {
    for (const [column, value] of row.entries()) {
      if (value !== other[at]?.[column]) {
        varying.columns.add(columnKey(oid, numbers[column] ?? 0));
      }
    }
  }
  return true;
}
