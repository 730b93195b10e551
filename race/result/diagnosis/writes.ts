import type { Race } from "@receipts/formats/solver/race.ts";
import { getCommittedTables, type ResolvedStep } from "@receipts/formats/solver/race-graph.ts";
import { isPauseResponse } from "../../scheduler/commit-step.ts";
import { mayIntersect, mayMatch, type Row } from "../../sql/conditions.ts";
import type { TableReference } from "../../sql/statement-access.ts";
import { getErrorCode, getWrittenRowCount, type TracedExchange } from "./exchanges.ts";
import {
  getChangedColumns,
  getVersions,
  haveCommonRow,
  listRowChanges,
  type RowChange,
} from "./row-changes.ts";

/** The effect of a committed statement on one table. */
export type Write = {
  readonly exchange: TracedExchange;
  readonly table: number;
  /** Undefined if the statement does not name the table, because a function or a trigger writes it. */
  readonly reference: TableReference | undefined;
  /** The step in which the write becomes visible. */
  readonly commitStep: number;
  /** The table's rows just before that step. */
  readonly rowsBefore: readonly Row[];
  /** The changes in that step that the statement can have made. Writing a row's current values changes nothing. */
  readonly changes: readonly RowChange[];
};

/** Attributes the changes of the committed tables to the statements of an interleaving. */
export function listWrites(
  race: Race,
  steps: readonly ResolvedStep[],
  exchanges: readonly TracedExchange[],
  keys: readonly (readonly number[])[],
): readonly Write[] {
  const states = [getCommittedTables(race, race.initial), ...steps.map((step) => step.committed)];
  const getRows = (step: number, table: number) => states[step]?.[table]?.rows ?? [];
  const changesByStep = steps.map((_, step) =>
    keys.map((key, table) => listRowChanges(getRows(step, table), getRows(step + 1, table), key)),
  );
  const getCommit = (commitStep: number, table: number) => {
    const changes = changesByStep[commitStep]?.[table] ?? [];
    return { table, commitStep, rowsBefore: getRows(commitStep, table), changes };
  };
  const named = exchanges.flatMap((exchange) => {
    if (getErrorCode(exchange) !== undefined || getWrittenRowCount(exchange) === 0) return [];
    const targets = exchange.access.references.filter(({ action }) => action !== "read");
    return targets.flatMap((reference): readonly Write[] => {
      // A call with an open transaction may also write through another connection.
      const isImmediate =
        exchange.responseStep === exchange.step &&
        getCommit(exchange.step, reference.table).changes.length > 0;
      if (!isImmediate && !exchange.isCommitted) return [];
      const commit = getCommit(isImmediate ? exchange.step : exchange.endStep, reference.table);
      const changes = selectChanges(exchange, reference, commit.changes);
      if (exchange.mayBeUndone && changes.length === 0) return [];
      return [{ ...commit, exchange, reference, changes }];
    });
  });
  const unnamed = steps.flatMap(({ participantIndex }, step) =>
    [...race.tables.keys()].flatMap((table) => {
      const commit = getCommit(step, table);
      const isNamed = named.some((write) => write.commitStep === step && write.table === table);
      if (isNamed || commit.changes.length === 0) return [];
      // A statement that pauses inside a function takes several steps.
      const last = exchanges.findLast(
        (each) => each.call === participantIndex && each.step <= step,
      );
      if (last === undefined) return [];
      return { ...commit, exchange: findHiddenWriter(exchanges, last), reference: undefined };
    }),
  );
  return [...named, ...unnamed].sort((one, other) => one.exchange.step - other.exchange.step);
}

/** The statements of a transaction share their changes to a row, so the text of an update decides. */
export function listWrittenColumns({ reference, changes }: Write): readonly number[] {
  if (reference?.action === "update") return reference.assignedColumns;
  return changes.flatMap((change) =>
    change.before === undefined ? [...(change.after?.keys() ?? [])] : getChangedColumns(change),
  );
}

/** Returns whether a write may affect the rows that a reference selects. */
export function mayAffect(write: Write, { table, conditions }: TableReference): boolean {
  if (write.table !== table) return false;
  if (write.changes.length === 0)
    return mayIntersect(write.reference?.conditions ?? [], conditions);
  return write.changes.flatMap(getVersions).some((row) => mayMatch(conditions, row));
}

/** Returns whether two writes may be to the same row. */
export function mayShareRow(one: Write, other: Write): boolean {
  if (one.table !== other.table) return false;
  if (haveCommonRow(one.changes, other.changes)) return true;
  const mayHideRowOf = ({ exchange, reference, changes }: Write, changer: Write) =>
    reference !== undefined &&
    reference.action !== "insert" &&
    changes.length !== getWrittenRowCount(exchange) &&
    mayAffect(changer, reference);
  return mayHideRowOf(one, other) || mayHideRowOf(other, one);
}

/** Selects a statement's changes among those of its transaction. */
function selectChanges(
  exchange: TracedExchange,
  { action, conditions }: TableReference,
  changes: readonly RowChange[],
): readonly RowChange[] {
  if (action === "update" || action === "delete")
    return changes.filter((change) => getVersions(change).some((row) => mayMatch(conditions, row)));
  // Without a key, a delete and an insert of similar rows look like an update.
  const inserts = changes.filter(({ before }) => before === undefined);
  const candidates = action === "insert" && inserts.length > 0 ? inserts : changes;
  if (getWrittenRowCount(exchange) !== 1) return candidates;
  const scores = candidates.map(
    ({ after = [] }) =>
      after.filter((value) => typeof value === "string" && exchange.access.values.has(value))
        .length,
  );
  const best = scores.reduce((one, other) => Math.max(one, other), 0);
  return candidates.filter((_, index) => scores[index] === best);
}

/**
 * Returns a transaction's commit if it has paused after its deferred triggers. Otherwise returns its only statement that can
 * have run a function or a trigger, or else its last statement.
 */
function findHiddenWriter(
  exchanges: readonly TracedExchange[],
  last: TracedExchange,
): TracedExchange {
  const candidates = exchanges.filter(
    (exchange) =>
      exchange.call === last.call &&
      exchange.beginStep === last.beginStep &&
      exchange !== last &&
      (getWrittenRowCount(exchange) !== undefined || exchange.access.references.length === 0),
  );
  const paused = candidates.find(({ response }) => isPauseResponse(response));
  return paused ?? (candidates.length === 1 ? candidates[0] : undefined) ?? last;
}
