import { mayMatch } from "../../sql/conditions.ts";
import {
  type FailureAnalysis,
  type Finding,
  getKey,
  toParts,
  toPlainPart,
  toWritePart,
} from "./analysis.ts";
import type { Dependency } from "./dependencies.ts";
import { getErrorCode, getWrittenRowCount, isQuery, type TracedExchange } from "./exchanges.ts";
import { getChangedColumns, type RowChange } from "./row-changes.ts";
import { mayAffect, mayShareRow, type Write } from "./writes.ts";

const uniqueViolation = "23505";
const exclusionViolation = "23P01";

/** Returns the anomaly that starts with a stale read, if the interleaving has exactly its shape. */
export function findAnomaly(analysis: FailureAnalysis, stale: Dependency): Finding | undefined {
  if (!isCertain(stale)) return undefined;
  return (
    findLostUpdate(analysis, stale) ??
    findCheckThenInsert(analysis, stale) ??
    findWriteSkew(analysis, stale) ??
    findReadSkew(analysis, stale)
  );
}

/** Returns the stale reads with which the other call misses a write of the reading call, the last one first. */
export function listOppositeReads(
  { dependencies }: FailureAnalysis,
  { read, other }: Dependency,
): readonly Dependency[] {
  return dependencies
    .filter((entry) => entry.kind === "stale read" && entry.read.call === other)
    .filter((entry) => entry.other === read.call)
    .reverse();
}

/** Returns whether a dependency is a query on a table that it names, and two calls are enough to explain its result. */
function isCertain({ read, isExact }: Dependency): boolean {
  return isExact && isQuery(read) && read.access.references.length > 0;
}

/**
 * A call reads a column, the other call updates it and commits, and the first call overwrites it with a statement that
 * it would not have sent after seeing that update. A call that reads the column again in between may have used the update.
 */
function findLostUpdate(analysis: FailureAnalysis, stale: Dependency): Finding | undefined {
  const { race, writes } = analysis;
  const { read, other, exchangesAfterOther } = stale;
  const laterWrites = writes.filter(
    ({ exchange }) =>
      exchange.call === read.call &&
      exchange.step > read.step &&
      !exchangesAfterOther.has(exchange.identity),
  );
  for (const lost of stale.writes) {
    const { table } = lost;
    const namesColumn = ({ access: { words } }: TracedExchange, column: number) =>
      words.has("*") || words.has(race.tables[table]?.columns[column] ?? "");
    const changes = lost.changes.filter(({ before }) =>
      read.access.references.some(
        (use) => use.table === table && before !== undefined && mayMatch(use.conditions, before),
      ),
    );
    for (const overwrite of laterWrites) {
      const laterReads = listReadsBetween(analysis, lost, overwrite);
      const lostColumns = getOverwrittenColumns({ ...lost, changes }, overwrite).filter(
        (column) =>
          namesColumn(read, column) && !laterReads.some((later) => namesColumn(later, column)),
      );
      if (lostColumns.length === 0) continue;
      const opposite = listOppositeReads(analysis, stale).find(
        (entry) => isQuery(entry.read) && entry.writes.includes(overwrite),
      );
      const role = { kind: "overwrite", other: race.transactions[other] ?? "" } as const;
      return {
        anomaly: "lost update",
        tables: [table],
        key: getKey(analysis, overwrite.exchange, table),
        parts: [...toParts(analysis, { ...stale, write: lost }), [overwrite.exchange, role]],
        staleReads: opposite === undefined ? [read] : [read, opposite.read],
        lostColumns,
      };
    }
  }
  return undefined;
}

/** Returns the queries with which a call can see another call's write before it makes its own. */
function listReadsBetween(
  { exchanges }: FailureAnalysis,
  seen: Write,
  { exchange: own }: Write,
): readonly TracedExchange[] {
  return exchanges.filter(
    (exchange) =>
      exchange.call === own.call &&
      exchange.responseStep >= seen.commitStep &&
      exchange.step < own.step &&
      isQuery(exchange) &&
      exchange.access.references.some((use) => mayAffect(seen, use)),
  );
}

/** Returns the columns that `lost` changes and that `overwrite` then sets in the same row, whatever their values. */
function getOverwrittenColumns(lost: Write, overwrite: Write): readonly number[] {
  const { table, reference, exchange, rowsBefore, changes, commitStep } = overwrite;
  const isLater = lost.commitStep <= exchange.responseStep && lost.commitStep < commitStep;
  if (table !== lost.table || reference === undefined || !isLater) return [];
  const candidates = rowsBefore.filter((row) => mayMatch(reference.conditions, row));
  const updatesEveryCandidate = candidates.length === getWrittenRowCount(exchange);
  const updatedRows = [
    ...changes.map(({ before }) => before),
    ...(updatesEveryCandidate ? candidates : []),
  ];
  const updatedKeys = new Set(updatedRows.map((row) => JSON.stringify(row)));
  const isOverwritten = ({ after }: RowChange) => updatedKeys.has(JSON.stringify(after));
  return lost.changes
    .filter(isOverwritten)
    .flatMap(getChangedColumns)
    .filter((column) => reference.overwrittenColumns.includes(column));
}

/**
 * A call looks for a row and finds none, the other call inserts it, and the first call inserts it too, or violates a
 * constraint in the attempt.
 */
function findCheckThenInsert(analysis: FailureAnalysis, stale: Dependency): Finding | undefined {
  const { read, exchangesAfterOther } = stale;
  const write = stale.writes.find(({ reference }) => reference?.action === "insert") ?? stale.write;
  const { table } = write;
  const check = read.access.references.find((use) => use.table === table);
  if (check === undefined || !hasFoundNothing(read) || write.reference?.action !== "insert")
    return undefined;
  // A search by a range or an expression is not a search for one particular row.
  const isLookup = check.conditions.length > 0 || !check.isFiltered;
  const getWrite = ({ step }: TracedExchange) =>
    analysis.writes.findLast((own) => own.exchange.step === step && own.table === table);
  const insert = analysis.exchanges.slice(read.step + 1).find((exchange) => {
    const inserts = exchange.access.references.some(
      (use) => use.table === table && use.action === "insert",
    );
    if (exchange.call !== read.call || !inserts) return false;
    if (exchangesAfterOther.has(exchange.identity)) return false;
    const code = getErrorCode(exchange);
    if (code === uniqueViolation || code === exclusionViolation) return true;
    const changes = isLookup ? (getWrite(exchange)?.changes ?? []) : [];
    return changes.some(({ after }) => after !== undefined && mayMatch(check.conditions, after));
  });
  if (insert === undefined) return undefined;
  const committed = getWrite(insert);
  const insertPart = committed ? toWritePart(committed) : toPlainPart(insert);
  const opposite = listOppositeReads(analysis, stale).find((entry) => entry.write === committed);
  return {
    anomaly: "check-then-insert",
    tables: [table],
    key: getKey(analysis, read, table),
    parts: [...toParts(analysis, { ...stale, write }), insertPart],
    staleReads: opposite === undefined ? [read] : [read, opposite.read],
  };
}

function hasFoundNothing({ response, access: { words } }: TracedExchange): boolean {
  const values = response !== undefined && "done" in response ? response.rows?.flat() : undefined;
  if (values === undefined || values.length > 1) return false;
  const [value] = values;
  if (value === undefined) return true;
  return (value === "0" && words.has("count")) || (value === "f" && words.has("exists"));
}

/** Each call reads what the other then writes, both commit, and no row is written by both. */
function findWriteSkew(analysis: FailureAnalysis, stale: Dependency): Finding | undefined {
  if (writesSameRow(analysis, stale)) return undefined;
  const opposite = listOppositeReads(analysis, stale).find(
    (entry) =>
      isCertain(entry) &&
      entry.read.step < stale.write.exchange.step &&
      stale.read.step < entry.write.exchange.step,
  );
  if (opposite === undefined) return undefined;
  const pair = [stale, opposite];
  // A transaction that is retried does not act on the reads of its failed attempt.
  if (pair.some(({ read }) => !read.isCommitted)) return undefined;
  // A write that changes nothing, or that a function makes, may be to the other call's row.
  if (pair.some(({ write }) => write.reference === undefined || write.changes.length === 0))
    return undefined;
  return {
    anomaly: "write skew",
    tables: pair.map(({ write }) => write.table),
    parts: pair.flatMap((entry) => toParts(analysis, entry)),
    staleReads: [stale.read, opposite.read],
  };
}

/** A call reads one row before the other call's transaction commits, and another row after it. */
function findReadSkew(analysis: FailureAnalysis, stale: Dependency): Finding | undefined {
  const isOtherRow = (write: Write) =>
    write.changes.length > 0 &&
    stale.writes.every((missed) => missed !== write && !mayShareRow(missed, write));
  const fresh = analysis.dependencies.find(
    (entry) =>
      entry.kind === "fresh read" &&
      isCertain(entry) &&
      entry.read.call === stale.read.call &&
      entry.read.step > stale.read.step &&
      entry.other === stale.other &&
      entry.write.commitStep === stale.write.commitStep &&
      entry.writes.every(isOtherRow),
  );
  // If both calls write a row, the failure may come from those writes instead.
  if (fresh === undefined || writesSameRow(analysis, stale)) return undefined;
  const pair = [stale, fresh];
  return {
    anomaly: "read skew",
    tables: pair.map(({ write }) => write.table),
    parts: pair.flatMap((entry) => toParts(analysis, entry)),
    staleReads: [stale.read],
  };
}

/** Returns whether both calls of a dependency may write the same row. */
function writesSameRow({ writes }: FailureAnalysis, { read, other }: Dependency): boolean {
  const getWrites = (call: number) => writes.filter(({ exchange }) => exchange.call === call);
  return getWrites(read.call).some((own) =>
    getWrites(other).some((next) => mayShareRow(own, next)),
  );
}
