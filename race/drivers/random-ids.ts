// Follows the random ids that no foreign key declares. Such an id is masked wherever it occurs, which would also hide a
// reference to the wrong row.

import { subtractRows } from "../common/row-diff.ts";
import { listTimes } from "../common/times.ts";
import { getColumnKeys } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import { formatParameter } from "../database/session.ts";
import { listRowChanges } from "../result/diagnosis/row-changes.ts";
import { newId, type RowFact } from "../result/facts.ts";
import type { RaceDatabaseState, TableSnapshot } from "../scheduler/database-state.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";
import {
  getColumnMask,
  isMasked,
  maskComparedValue,
  type VaryingValues,
} from "../scheduler/varying.ts";
import type { Fact } from "../search/renaming.ts";
import { readStatementAccess } from "../sql/statement-access.ts";
import { getSetupKeys } from "./random-keys.ts";

/** A row or a return value: its fact, and its values before masking. `place` identifies a column. */
type IdHolder = {
  readonly fact: Fact;
  readonly table?: SchemaTable;
  readonly values: readonly { readonly place: string; readonly text: string }[];
};

/** The final rows of a table, with one fact for each. A table that is not compared has no facts. */
type FinalTable = {
  readonly table: SchemaTable;
  readonly initialRows: TableSnapshot[number];
  readonly rows: TableSnapshot[number];
  readonly facts: readonly RowFact[];
};

type InitialState = Pick<RaceDatabaseState, "schema" | "initial">;

type ReferenceContext = {
  readonly dbState: InitialState;
  readonly masked: VaryingValues;
  readonly erratic: ReadonlySet<string>;
};

const initialIdsBySnapshot = new WeakMap<TableSnapshot, ReadonlySet<string>>();

const uuidPattern = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;

/** A shorter key could equal another value by chance. */
const keyPattern = /[\w-]{8,}/g;

const tokenPattern = /^(?!\d+$)[\w-]{16,}$/;

/** Two dates or Unix times may be equal by chance. */
const timePattern = /^(?:\d{4}-\d\d-\d\d|(?:1[6-9]|20)\d{8}(?:\d{3}){0,2})$/;

/**
 * Returns facts that say which rows and return values share a random id, and which hold an id of the setup or of another
 * call. The ids within one value have no order, because they may be sorted.
 */
export function getReferenceFacts(
  tables: readonly FinalTable[],
  returned: readonly IdHolder[],
  steps: readonly ExecutedStep[],
  { dbState, masked, erratic }: ReferenceContext,
): readonly Fact[] {
  const initialReferences = tables.flatMap(({ table, rows, facts }) =>
    facts.flatMap((fact, index) =>
      listInitialReferences(table, rows[index] ?? [], dbState, masked.columns)
        .filter(({ key }) => !erratic.has(key))
        .map(({ key, id }) => ({ text: `${fact.text} ${key} ${id}`, ids: fact.ids })),
    ),
  );
  const returnedWords = new Set(
    returned.flatMap(({ values }) => values.flatMap(({ text }) => listWords(text))),
  );
  const ids = new Set(
    tables
      .flatMap((table) => listRandomIds(table, returnedWords))
      .filter((id) => !getInitialIds(dbState.initial).has(id)),
  );
  if (ids.size === 0) return initialReferences;
  const holders = [...tables.flatMap(listRowHolders), ...returned];
  const uses = holders.flatMap(({ values }, holder) =>
    values.flatMap(({ place, text }) =>
      listWords(text).flatMap((id) => (ids.has(id) ? { id, holder, place } : [])),
    ),
  );
  const findSenders = createSenderFinder(steps, dbState);
  const isHandedOver = ({ id, holder }: (typeof uses)[number]) => {
    const { first, writers } = findSenders(id, holders[holder]?.table);
    return writers.length > 0 && !writers.includes(first);
  };
  const shared = [...Map.groupBy(uses, ({ id }) => id).values()]
    .filter((group) => group.length > 1 || group.some(isHandedOver))
    .flat();
  const linkedHolders = new Set(shared.map(({ holder }) => holder));
  return [
    ...initialReferences,
    ...shared.map(({ id, holder, place }) => ({ text: place, ids: [`holder ${holder}`, id] })),
    ...holders.flatMap(({ fact }, holder) =>
      linkedHolders.has(holder) ? { text: fact.text, ids: [`holder ${holder}`, ...fact.ids] } : [],
    ),
  ];
}

/** Lists the masked columns that refer to other rows of the setup in two runs, as when a call picks one at random. */
export function listRandomChoices(
  snapshots: readonly [TableSnapshot, TableSnapshot],
  dbState: InitialState,
  masked: ReadonlySet<string>,
): readonly string[] {
  return dbState.schema.tables.flatMap((table, index) => {
    if (snapshots[0][index] === snapshots[1][index]) return [];
    const keys = getColumnKeys(table);
    const [one = [], other = []] = snapshots.map((snapshot) =>
      (snapshot[index] ?? []).flatMap((row) =>
        listInitialReferences(table, row, dbState, masked).map(({ key, id }) => {
          const compared = keys.map((each, at) =>
            maskComparedValue(row[at] ?? null, getColumnMask(masked, each)),
          );
          return [key, id, JSON.stringify(compared)];
        }),
      ),
    );
    return [...subtractRows(one, other), ...subtractRows(other, one)].map(([key]) => String(key));
  });
}

/** Lists the ids of the setup's rows in the masked values of a row. `key` identifies the column. */
function listInitialReferences(
  table: SchemaTable,
  row: TableSnapshot[number][number],
  dbState: InitialState,
  masked: ReadonlySet<string>,
): readonly { readonly key: string; readonly id: string }[] {
  const [ids, setupKeys] = [getInitialIds(dbState.initial), getSetupKeys(dbState)];
  return getColumnKeys(table).flatMap((key, column) => {
    if (!isMasked(masked, key)) return [];
    const value = row[column] ?? "";
    // A key such as `u1` is too short to be recognized in any other column.
    if (setupKeys.get(key)?.has(value)) return { key, id: value };
    return listWords(value).flatMap((id) => (ids.has(id) ? { key, id } : []));
  });
}

function getInitialIds(initial: TableSnapshot): ReadonlySet<string> {
  const ids =
    initialIdsBySnapshot.get(initial) ??
    new Set(initial.flat(2).flatMap((value) => listTokens(value ?? "")));
  initialIdsBySnapshot.set(initial, ids);
  return ids;
}

/** Returns a function that finds the call that sent an id first, and those that sent it in a write to a table. */
function createSenderFinder(steps: readonly ExecutedStep[], { schema }: InitialState) {
  const statements = steps.map(({ participantIndex: call, statement: { text, parameters } }) => ({
    call,
    text,
    sent: [text, ...parameters.map(formatParameter)].join(" "),
  }));
  const named = schema.tables.map(({ name, columns }) => ({ name, columns: [...columns] }));
  return (id: string, table: SchemaTable | undefined) => {
    const senders = statements.filter(({ sent }) => sent.includes(id));
    const first = senders[0]?.call ?? -1;
    if (senders.every(({ call }) => call === first)) return { first, writers: [] };
    const writes = senders.filter(({ text }) =>
      readStatementAccess({ text }, named).references.some(
        (reference) => reference.action !== "read" && schema.tables[reference.table] === table,
      ),
    );
    return { first, writers: writes.map(({ call }) => call) };
  };
}

/** Lists the UUIDs in a value, or the value itself if it is a token. One that contains a time may recur by chance. */
function listTokens(value: string): readonly string[] {
  const isToken =
    tokenPattern.test(value) && /\d|[a-z][A-Z]/.test(value) && listTimes(value).length === 0;
  return value.match(uuidPattern) ?? (isToken ? [value] : []);
}

/** Lists the masked primary keys of the inserted rows, and the new UUIDs and tokens in any masked value. */
function listRandomIds(
  { table, initialRows, rows, facts }: FinalTable,
  returnedWords: ReadonlySet<string>,
): readonly string[] {
  if (facts.length === 0) return [];
  const key = table.primaryKey.map((number) => table.numbers.indexOf(number));
  const comparedRows = new Map<unknown, RowFact["rows"][number] | undefined>(
    rows.map((row, index) => [row, facts[index]?.rows[0]]),
  );
  const isKey = (value: string, column: number) =>
    key.join() === `${column}` && value.match(keyPattern)?.[0] === value;
  return listRowChanges(initialRows, rows, key).flatMap(({ before, after = [] }) =>
    after.flatMap((value, column) => {
      if (typeof value !== "string" || value === before?.[column]) return [];
      const compared = comparedRows.get(after)?.[column];
      if (!isRandom(value, compared)) return [];
      if (!before && isKey(value, column)) return value;
      if (tokenPattern.test(value) && returnedWords.has(value)) return value;
      return listTokens(value).filter((token) => !String(compared).includes(token));
    }),
  );
}

/** `compared` is the value in the row's fact. */
function isRandom(value: string, compared: unknown): boolean {
  // A sequence may have given the same number to a row of another table.
  const isSerial = compared === newId && /^-?\d+$/.test(value);
  return compared !== value && !isSerial && !timePattern.test(value);
}

function listRowHolders({ table, rows, facts }: FinalTable): readonly IdHolder[] {
  return facts.map((fact, index) => ({
    fact,
    table,
    values: (rows[index] ?? []).map((text, column) => ({ place: `${column}`, text: text ?? "" })),
  }));
}

function listWords(text: string): readonly string[] {
  return [...new Set([uuidPattern, keyPattern].flatMap((pattern) => text.match(pattern) ?? []))];
}
