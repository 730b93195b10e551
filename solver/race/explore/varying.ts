import type { RaceValue } from "@receipts/formats/solver/race.ts";
import type { ExecutedStep } from "../run/run-interleaving.ts";
import type { SchemaTable } from "../run/schema.ts";
import type { QueryResponse, SuccessResponse } from "../run/session.ts";
import { replaceLiterals } from "../run/sql-text.ts";
import { diffRows, type Rows } from "./row-diff.ts";
import { findVaryingPaths, maskPaths } from "./value-paths.ts";

/**
 * The values that differ between runs, such as timestamps. `columns` is keyed by table column, and `places` by
 * position in a statement. Where only a part of a JSON document or an array varies, the key is followed by a NUL and
 * that part's path.
 */
export type VaryingValues = {
  readonly columns: Set<string>;
  readonly places: Set<string>;
};

export const toColumnKey = (table: number, number: number): string => `${table} ${number}`;
export const toPositionKey = (
  text: string,
  kind: "column" | "parameter" | "literal",
  index: number,
): string => `${kind} ${index} ${toStatementShape(text)}`;

/** Returns a statement's text with each literal replaced by `?`. */
export function toStatementShape(text: string): string {
  return replaceLiterals(text, () => "?");
}

/** Returns a value with the varying parts replaced. `keys` is one of the sets of `VaryingValues`. */
export function maskValue(value: string | null, keys: ReadonlySet<string>, key: string): RaceValue {
  if (value === null) return null;
  if (keys.has(key)) return { varies: true };
  if (!keys.has(`${key}\0`)) return value;
  return maskPaths(value, (path) => keys.has(`${key}\0${path}`));
}

/** Returns a statement's text with the varying values replaced. */
export function maskStatementText(text: string, { places }: VaryingValues): string {
  if (places.size === 0) return text;
  return replaceLiterals(text, (value, index) =>
    places.has(toPositionKey(text, "literal", index)) ? "(varies)" : value,
  );
}

/** Returns whether `observed` has a varying value that `masked` does not cover. */
export function hasUnmaskedValues(observed: VaryingValues, masked: VaryingValues): boolean {
  return (["columns", "places"] as const).some((kind) =>
    [...observed[kind]].some(
      (key) => !masked[kind].has(key) && !masked[kind].has(key.split("\0")[0] ?? ""),
    ),
  );
}

/** Returns whether only a part of some value varies. */
export function hasPartiallyVaryingValues({ columns, places }: VaryingValues): boolean {
  return [...columns, ...places].some((key) => key.endsWith("\0"));
}

/** Records the parts in which two values differ. */
function recordDifference(
  keys: Set<string>,
  key: string,
  one: string | null | undefined,
  other: string | null | undefined,
): void {
  const paths =
    typeof one === "string" && typeof other === "string" && findVaryingPaths(one, other);
  if (!paths) keys.add(key);
  else for (const path of ["", ...paths]) keys.add(`${key}\0${path}`);
}

function getLiterals(text: string): readonly string[] {
  const values: string[] = [];
  replaceLiterals(text, (value) => String(values.push(value)));
  return values;
}

/** Returns a parameter's text for the result. The parameter may contain bigints. */
export function formatParameter(value: unknown): string | null {
  if (value === null || value === undefined) return null;
  return typeof value === "string" ? value : JSON.stringify(value, bigintReplacer);
}

function bigintReplacer(_: string, value: unknown): unknown {
  return typeof value === "bigint" ? String(value) : value;
}

/**
 * Compares a step with its earlier run, and records which values vary. Returns a reason when more than values differ:
 * the code is then not deterministic.
 */
export function compareSteps(
  before: ExecutedStep,
  current: ExecutedStep,
  varying: VaryingValues,
  tables: readonly SchemaTable[],
): string | undefined {
  const { text } = before.statement;
  if (!areTextsAlike(text, current.statement.text, varying)) {
    return `it sent another statement the next time: ${text}, then ${current.statement.text}`;
  }
  for (const [index, value] of before.statement.parameters.entries()) {
    if (formatParameter(value) !== formatParameter(current.statement.parameters[index])) {
      varying.places.add(toPositionKey(text, "parameter", index));
    }
  }
  const answers = before.answers.map(([participantIndex, answer], index): boolean => {
    const [responderIndex, other] = current.answers[index] ?? [];
    return (
      participantIndex === responderIndex &&
      other !== undefined &&
      areResponsesAlike(text, [answer, other], varying)
    );
  });
  if (before.answers.length !== current.answers.length || answers.includes(false)) {
    return `it got a different answer the next time: ${text}`;
  }
  const [one, other] = [before.observation?.committed, current.observation?.committed];
  if (one === undefined || other === undefined) return undefined;
  const isSame = tables.every((table, index) => {
    if ([one, other].every((snapshot) => snapshot.before[index] === snapshot.after[index]))
      return true;
    const changes = [one, other].map((snapshot) =>
      diffRows(snapshot.before[index], snapshot.after[index]),
    );
    return (["removed", "added"] as const).every((kind) =>
      compareRows(
        table,
        changes.map((change) => change[kind]),
        varying,
      ),
    );
  });
  if (isSame) return undefined;
  return `it left other rows the next time: ${text}`;
}

function areTextsAlike(one: string, other: string, { places }: VaryingValues): boolean {
  if (one === other) return true;
  if (toStatementShape(one) !== toStatementShape(other)) return false;
  const others = getLiterals(other);
  for (const [index, value] of getLiterals(one).entries()) {
    if (value !== others[index]) places.add(toPositionKey(one, "literal", index));
  }
  return true;
}

function areResponsesAlike(
  text: string,
  [one, other]: readonly [QueryResponse, QueryResponse],
  varying: VaryingValues,
): boolean {
  if ("refused" in one || "refused" in other) {
    return "refused" in one && "refused" in other && one.refused === other.refused;
  }
  if (one.done !== other.done || one.rows.length !== other.rows.length) return false;
  for (const [row, values] of one.rows.entries()) {
    for (const [index, value] of values.entries()) {
      const otherValue = other.rows[row]?.[index];
      if (value !== otherValue)
        recordDifference(...locateColumn(text, one, index, varying), value, otherValue);
    }
  }
  return true;
}

/** Returns the set and the key under which a response's column is recorded as varying. */
export function locateColumn(
  text: string,
  { columns }: SuccessResponse,
  index: number,
  varying: VaryingValues,
): readonly [Set<string>, string] {
  const column = columns?.[index];
  return column === undefined || column.table === 0
    ? [varying.places, toPositionKey(text, "column", index)]
    : [varying.columns, toColumnKey(column.table, column.number)];
}

/** Records the columns that vary. Returns false when the numbers of rows differ. */
function compareRows(
  { oid, numbers }: SchemaTable,
  [one = [], other = []]: readonly Rows[],
  varying: VaryingValues,
): boolean {
  if (one.length !== other.length) return false;
  for (const [index, row] of one.entries()) {
    for (const [column, value] of row.entries()) {
      const otherValue = other[index]?.[column];
      if (value !== otherValue) {
        recordDifference(
          varying.columns,
          toColumnKey(oid, numbers[column] ?? 0),
          value,
          otherValue,
        );
      }
    }
  }
  return true;
}
