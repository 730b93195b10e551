import { AssumptionError } from "../common/assumptions.ts";
import type { IgnoredOrder } from "../common/ignored-orders.ts";
import type { AccessSet } from "../database/footprint.ts";
import type { KeySet, RowAccess, RowSet } from "../database/row-access.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";
import type { RowFindings } from "./refine-steps.ts";

/**
 * What the runs so far have shown about the limits of row footprints, and which of those limits the current exploration
 * has relied on not to apply.
 */
export type RowKnowledge = {
  readonly ignoresRowOrder: boolean;
  /** The tables whose writes must not be swapped, because that changes the physical order of their rows. */
  readonly orderedTables: Set<number>;
  /** The columns that a step has compared with different constants in different runs. */
  readonly unstableColumns: Set<string>;
  /** The tables and the columns that have made two steps independent. */
  relied: { readonly tables: Set<number>; readonly columns: Set<string> };
  /** Whether every run so far could be judged by rows. */
  isUsable: boolean;
  /** Whether row footprints have made any two steps independent. */
  hasHelped: boolean;
  /** The orders that have been the only reason why two steps conflict on a relation. */
  readonly obstacles: Set<IgnoredOrder>;
};

export function createRowKnowledge(ignoresRowOrder: boolean, isUsable: boolean): RowKnowledge {
  return {
    ignoresRowOrder,
    orderedTables: new Set(),
    unstableColumns: new Set(),
    relied: { tables: new Set(), columns: new Set() },
    isUsable,
    hasHelped: false,
    obstacles: new Set(),
  };
}

/**
 * Records the findings of a run, or that it cannot be judged by rows. Returns an error if that contradicts an
 * independence that was relied on.
 */
export function learnFindings(
  knowledge: RowKnowledge,
  findings: RowFindings | undefined,
): AssumptionError | undefined {
  if (findings === undefined) {
    const { hasHelped } = knowledge;
    Object.assign(knowledge, { isUsable: false, hasHelped: false });
    return hasHelped ? new AssumptionError("rowsAnalyzable") : undefined;
  }
  const ordered = knowledge.ignoresRowOrder ? [] : findings.orderedTables;
  const oids = [...ordered, ...findings.serializableTables];
  for (const oid of oids) knowledge.orderedTables.add(oid);
  const subject = oids.find((oid) => knowledge.relied.tables.has(oid));
  return subject === undefined ? undefined : new AssumptionError("rowOrderUnread", { subject });
}

/**
 * Records the columns whose constants differ between two runs of a step, as a random id does. Returns an error if one
 * of them was relied on.
 */
export function learnUnstableColumns(
  { unstableColumns, relied }: RowKnowledge,
  { columnSignatures: one }: ExecutedStep,
  { columnSignatures: other }: ExecutedStep,
): AssumptionError | undefined {
  const columns = [...(one?.keys() ?? []), ...(other?.keys() ?? [])].filter(
    (column) => one?.get(column) !== other?.get(column),
  );
  for (const column of columns) unstableColumns.add(column);
  const subject = columns.find((column) => relied.columns.has(column));
  return subject === undefined ? undefined : new AssumptionError("constantsStable", { subject });
}

/** Returns whether the statement or transaction end `one` can affect the statement `other` through one relation. */
export function conflictsOnRows(
  one: AccessSet,
  other: AccessSet,
  oid: number,
  knowledge: RowKnowledge,
): boolean {
  const [mine, theirs] = [one.rows?.get(oid), other.rows?.get(oid)];
  const isEnd = one.kind === "end";
  // Uncommitted writes are invisible to a query that locks nothing.
  if (!isEnd && (onlyReads(mine) || onlyReads(theirs))) return false;
  if (mine === undefined || theirs === undefined) return true;
  if (mine.drawsId && theirs.drawsId && !isEnd) {
    knowledge.obstacles.add("ids");
    return true;
  }
  if (conflictsInLocks(mine, theirs, knowledge)) return true;
  if (isEnd && changesResult(mine, theirs, knowledge)) return true;
  if (!writesRows(mine) || !writesRows(theirs)) return false;
  if (knowledge.orderedTables.has(oid)) {
    knowledge.obstacles.add("rows");
    return true;
  }
  knowledge.relied.tables.add(oid);
  return false;
}

function onlyReads(access: RowAccess | undefined): boolean {
  return access !== undefined && !writesRows(access) && !access.checksKeys && !access.drawsId;
}

function writesRows({ locks, versions }: RowAccess): boolean {
  return locks.length + versions.length > 0;
}

/** Returns whether either side could wait for the other: for a row, or for an entry of a unique index. */
function conflictsInLocks(one: RowAccess, other: RowAccess, knowledge: RowKnowledge): boolean {
  const collide = (added: readonly KeySet[], { addedKeys, removedKeys }: RowAccess) =>
    added.some((key) =>
      [...addedKeys, ...removedKeys].some(
        ({ index, generator, rows }) =>
          index === key.index &&
          (generator === undefined || generator !== key.generator) &&
          overlap([key.rows], [rows], knowledge),
      ),
    );
  return (
    (one.checksKeys && other.blocksKeyChecks) ||
    (other.checksKeys && one.blocksKeyChecks) ||
    overlap(one.locks, other.locks, knowledge) ||
    collide(one.addedKeys, other) ||
    collide(other.addedKeys, one)
  );
}

/** Returns whether a commit changes rows that a statement reads, or that its foreign key checks look up. */
function changesResult(end: RowAccess, statement: RowAccess, knowledge: RowKnowledge): boolean {
  return (
    (end.changesKeyChecks && statement.checksKeys) ||
    overlap([...end.locks, ...end.versions], statement.reads, knowledge)
  );
}

/** Returns whether two lists of row sets may share a row. They do not if each pair differs in some column. */
function overlap(
  one: readonly RowSet[],
  other: readonly RowSet[],
  { unstableColumns, relied }: RowKnowledge,
): boolean {
  const areDisjoint = (rows: RowSet, otherRows: RowSet) => {
    for (const [column, values] of rows) {
      if (unstableColumns.has(column)) continue;
      if (otherRows.get(column)?.every((value) => !values.includes(value)) !== true) continue;
      relied.columns.add(column);
      return true;
    }
    return false;
  };
  return one.some((rows) => other.some((otherRows) => !areDisjoint(rows, otherRows)));
}
