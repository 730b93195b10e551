// Follows the random ids that no foreign key declares. Such an id is masked wherever it occurs, which would also hide a
// reference to the wrong row.

import type { SchemaTable } from "../database/schema.ts";
import { listRowChanges } from "../result/diagnosis/row-changes.ts";
import type { RowFact } from "../result/facts.ts";
import type { TableSnapshot } from "../scheduler/database-state.ts";
import type { Fact } from "../search/renaming.ts";

/** A row or a return value: its fact, and its values before masking. `place` identifies a column. */
type IdHolder = {
  readonly fact: Fact;
  readonly values: readonly { readonly place: string; readonly text: string }[];
};

/** The final rows of a table, with one fact for each. A table that is not compared has no facts. */
type FinalTable = {
  readonly table: SchemaTable;
  readonly initialRows: TableSnapshot[number];
  readonly rows: TableSnapshot[number];
  readonly facts: readonly RowFact[];
};

const uuidPattern = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;

/** A shorter key could equal another value by chance. */
const keyPattern = /[\w-]{8,}/g;

const tokenPattern = /^(?!\d+$)[\w-]{16,}$/;

/** Two dates or Unix times may be equal by chance. */
const timePattern = /^(?:\d{4}-\d\d-\d\d|(?:1[6-9]|20)\d{8}(?:\d{3}){0,2})$/;

/**
 * Returns facts that say which rows and return values share a random id. The ids within one value have no order, because
 * they may be sorted.
 */
export function getReferenceFacts(
  tables: readonly FinalTable[],
  returned: readonly IdHolder[],
): readonly Fact[] {
  const returnedWords = new Set(
    returned.flatMap(({ values }) => values.flatMap(({ text }) => listWords(text))),
  );
  const ids = new Set(tables.flatMap((table) => listRandomIds(table, returnedWords)));
  if (ids.size === 0) return [];
  const holders = [...tables.flatMap(listRowHolders), ...returned];
  const uses = holders.flatMap(({ values }, holder) =>
    values.flatMap(({ place, text }) =>
      listWords(text).flatMap((id) => (ids.has(id) ? { id, holder, place } : [])),
    ),
  );
  const shared = [...Map.groupBy(uses, ({ id }) => id).values()]
    .filter((group) => group.length > 1)
    .flat();
  const linkedHolders = new Set(shared.map(({ holder }) => holder));
  return [
    ...shared.map(({ id, holder, place }) => ({ text: place, ids: [`holder ${holder}`, id] })),
    ...holders.flatMap(({ fact }, holder) =>
      linkedHolders.has(holder) ? { text: fact.text, ids: [`holder ${holder}`, ...fact.ids] } : [],
    ),
  ];
}

/** Lists the masked primary keys and UUIDs of the inserted rows, and the new tokens that a call has returned. */
function listRandomIds(
  { table, initialRows, rows, facts }: FinalTable,
  returnedWords: ReadonlySet<string>,
): readonly string[] {
  if (facts.length === 0) return [];
  const key = table.primaryKey.map((number) => table.numbers.indexOf(number));
  const comparedRows = new Map<unknown, RowFact["rows"][number] | undefined>(
    rows.map((row, index) => [row, facts[index]?.rows[0]]),
  );
  const isId = (value: string, column: number) =>
    value.match(key.join() === `${column}` ? keyPattern : uuidPattern)?.[0] === value;
  return listRowChanges(initialRows, rows, key).flatMap(({ before, after = [] }) =>
    after.filter((value, column): value is string => {
      if (typeof value !== "string" || value === before?.[column]) return false;
      if (!isRandom(value, comparedRows.get(after)?.[column])) return false;
      return (
        (!before && isId(value, column)) || (tokenPattern.test(value) && returnedWords.has(value))
      );
    }),
  );
}

/** `compared` is the value in the row's fact. */
function isRandom(value: string, compared: unknown): boolean {
  // A sequence may have given the same number to a row of another table.
  const isSerial = compared === 0 && /^-?\d+$/.test(value);
  return compared !== value && !isSerial && !timePattern.test(value);
}

function listRowHolders({ rows, facts }: FinalTable): readonly IdHolder[] {
  return facts.map((fact, index) => ({
    fact,
    values: (rows[index] ?? []).map((text, column) => ({ place: `${column}`, text: text ?? "" })),
  }));
}

function listWords(text: string): readonly string[] {
  return [...new Set([uuidPattern, keyPattern].flatMap((pattern) => text.match(pattern) ?? []))];
}
