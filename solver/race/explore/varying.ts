import type { RaceValue } from "@receipts/formats/solver/race.ts";
import type { TakenTurn } from "../run/run-order.ts";
import type { Table } from "../run/schema.ts";
import type { Answered, SessionAnswer } from "../run/session.ts";
import { replaceLiterals } from "../run/sql-text.ts";
import { changesOf, type Rows } from "./changes.ts";
import { maskPaths, varyingPaths } from "./value-paths.ts";

/**
 * Values that differ between runs, such as times, by table column or by place in a statement. Where only a part
 * of a JSON document or an array varies, the key is followed by a NUL and that part's path.
 */
export type Varying = {
  readonly columns: Set<string>;
  readonly places: Set<string>;
};

export const columnKey = (table: number, number: number): string => `${table} ${number}`;
export const placeKey = (
  text: string,
  what: "column" | "parameter" | "literal",
  at: number,
): string => `${what} ${at} ${shapeOf(text)}`;

/** Returns a text without the values that a client may have written into it. */
export function shapeOf(text: string): string {
  return replaceLiterals(text, () => "?");
}

/** Returns a value with the varying parts replaced. `keys` is one of the sets of `Varying`. */
export function masked(value: string | null, keys: ReadonlySet<string>, key: string): RaceValue {
  if (value === null) return null;
  if (keys.has(key)) return { varies: true };
  if (!keys.has(`${key}\0`)) return value;
  return maskPaths(value, (path) => keys.has(`${key}\0${path}`));
}

/** Returns a statement's text with the varying values replaced. */
export function maskedText(text: string, { places }: Varying): string {
  if (places.size === 0) return text;
  return replaceLiterals(text, (value, at) =>
    places.has(placeKey(text, "literal", at)) ? "(varies)" : value,
  );
}

/** Returns whether `found` has a varying value that `known` does not mask. */
export function hasMore(found: Varying, known: Varying): boolean {
  return (["columns", "places"] as const).some((kind) =>
    [...found[kind]].some(
      (key) => !known[kind].has(key) && !known[kind].has(key.split("\0")[0] ?? ""),
    ),
  );
}

/** Returns whether only a part of some value varies. */
export function hasParts({ columns, places }: Varying): boolean {
  return [...columns, ...places].some((key) => key.endsWith("\0"));
}

/** Records the parts in which two values differ. */
function noteDifference(
  keys: Set<string>,
  key: string,
  one: string | null | undefined,
  other: string | null | undefined,
): void {
  const paths = typeof one === "string" && typeof other === "string" && varyingPaths(one, other);
  if (!paths) keys.add(key);
  else for (const path of ["", ...paths]) keys.add(`${key}\0${path}`);
}

function literalsOf(text: string): readonly string[] {
  const values: string[] = [];
  replaceLiterals(text, (value) => String(values.push(value)));
  return values;
}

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
  if (!areTextsAlike(text, now.statement.text, varying)) {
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
    if ([one, other].every((seen) => seen.before[at] === seen.after[at])) return true;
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

function areTextsAlike(one: string, other: string, { places }: Varying): boolean {
  if (one === other) return true;
  if (shapeOf(one) !== shapeOf(other)) return false;
  const others = literalsOf(other);
  for (const [at, value] of literalsOf(one).entries()) {
    if (value !== others[at]) places.add(placeKey(one, "literal", at));
  }
  return true;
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
      const again = other.rows[row]?.[at];
      if (value !== again) noteDifference(...placeOfColumn(text, one, at, varying), value, again);
    }
  }
  return true;
}

/** Returns the set and the key under which an answer's column is recorded as varying. */
export function placeOfColumn(
  text: string,
  { columns }: Answered,
  at: number,
  varying: Varying,
): readonly [Set<string>, string] {
  const column = columns?.[at];
  return column === undefined || column.table === 0
    ? [varying.places, placeKey(text, "column", at)]
    : [varying.columns, columnKey(column.table, column.number)];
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
      const again = other[at]?.[column];
      if (value !== again) {
        noteDifference(varying.columns, columnKey(oid, numbers[column] ?? 0), value, again);
      }
    }
  }
  return true;
}
