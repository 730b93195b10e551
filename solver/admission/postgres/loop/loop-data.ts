import pg from "pg";
import { add, subtract } from "../../../bosatsu/evaluate/int.ts";
import { trimKey } from "../../state/lookalike-keys.ts";
import { listAdmittedOperations } from "../commit/admitted-operations.ts";
import { encodeLegs } from "../commit/admitted-table.ts";
import { encodeAppliedInput } from "../commit/applied-inputs.ts";
import { findNewBalance } from "../commit/decide-rows.ts";
import { type FailedLegs, hasInputConditions } from "../commit/input-conditions.ts";
import { formatTotals, type KeyTotals } from "../commit/key-totals.ts";
import { countMostLegs } from "../commit/loop-writes.ts";
import type { BatchEntry } from "../commit/model.ts";
import { startsAtInitialBalance } from "../commit/new-rows.ts";
import type { CommitTarget } from "../commit/target.ts";
import { QueryFailure, type QueryRows, toArrayLiteral } from "../session.ts";
import { formatUnits } from "../table/column-types.ts";
import { listSpellings } from "../table/padded-keys.ts";
import { diagnostics } from "./loop-sql.ts";
import { createsRows } from "./operation-sql.ts";

// The values that the operation loop receives, and the report that it returns.

export type LoopOperation = {
  /** In the order of `loopValueNames`. */
  readonly values: readonly string[];
  /** 0 if the user has no writes and no input conditions. */
  readonly legCount: number;
};

/** An operation that the loop has undone. Its rows are as `readRows` selects them. */
export type UndoneOperation = {
  readonly failure: QueryFailure;
  /** Whether it got past the insert of its id. */
  readonly isRecorded: boolean;
  /** Null if it is not recorded or has met a lock, and in a screening. */
  readonly rows: QueryRows | null;
  /** The rows that it created, at their initial balances, if the rules have SQL. */
  readonly newRows: QueryRows | null;
  /** Set if its writes left a limit false. */
  readonly rowsAfter: QueryRows | null;
  /** Set if it got past its input conditions. */
  readonly failedLegs: FailedLegs | null;
  /** As `readForecast` selects it. Set if a bound has a forecast, unless `rowsAfter` is set or the query has failed. */
  readonly forecast: QueryRows | null;
};

export type LoopReport = {
  /** How many of the operations the loop has reached. It has written those that are not `undone`. */
  readonly count: number;
  readonly undone: ReadonlyMap<number, UndoneOperation>;
  /** With `details`, the balances before each written operation. */
  readonly balances: readonly Readonly<Record<string, string>>[];
};

/** Encodes an operation. `scope` starts with the keys of `totals`. Without totals, the loop only reports its rows. */
export function encodeLoopOperation(
  target: CommitTarget,
  entry: BatchEntry,
  totals: ReadonlyMap<string, KeyTotals>,
  scope: readonly string[] = [...totals.keys()],
): LoopOperation {
  const { table, inputFormat, userWrites } = target;
  const operations =
    userWrites?.statements.length || hasInputConditions(table)
      ? listAdmittedOperations(target, [entry], new Map())
      : [];
  const scopeLiteral = toArrayLiteral(scope);
  const values = [
    entry.request.id,
    entry.request.handler,
    encodeAppliedInput(inputFormat, entry),
    encodeLegs(operations, 0),
    scope.length === totals.size ? scopeLiteral : toArrayLiteral([...totals.keys()]),
    formatTotals(totals, "debits", table.scale),
    formatTotals(totals, "credits", table.scale),
    scopeLiteral,
    ...(createsRows(target) ? encodeNewRows(target, totals, scope) : ["", "", ""]),
  ];
  return { values, legCount: countMostLegs(operations) };
}

/** Returns the values of a loop, and a bound on its operations' legs. Powers of two keep the functions few. */
export function joinLoopOperations(operations: readonly LoopOperation[]) {
  const values: string[] = [];
  let legCount = 1;
  for (const operation of operations) {
    values.push(...operation.values);
    while (legCount < operation.legCount) legCount *= 2;
  }
  return { values, legCount };
}

export function parseLoopReport(rows: QueryRows | undefined): LoopReport {
  const [count, items, balances] = JSON.parse(rows?.[0]?.[0] ?? "");
  const undone = new Map<number, UndoneOperation>();
  for (const [index, isRecorded, rows, newRows, rowsAfter, failedLegs, forecast, ...error] of items)
    undone.set(index, {
      failure: rebuildFailure(error),
      isRecorded,
      rows,
      newRows,
      rowsAfter,
      failedLegs,
      forecast,
    });
  return { count, undone, balances };
}

/** Describes the row that each key gets if it has none. Only `commitBatch` creates a key with surrounding spaces. */
function encodeNewRows(
  target: CommitTarget,
  totals: ReadonlyMap<string, KeyTotals>,
  keys: readonly string[],
): readonly string[] {
  const { model, table, paddedKeys } = target;
  const snapshot = { scope: model, canStore: table.canStore };
  const initialBalances: string[] = [];
  const insertedBalances: string[] = [];
  for (const key of keys) {
    const initial = trimKey(key) === key ? findNewBalance(snapshot, key) : undefined;
    const { debits = 0, credits = 0 } = totals.get(key) ?? {};
    const inserted =
      initial === undefined || startsAtInitialBalance(target, initial)
        ? initial
        : add(initial, subtract(credits, debits));
    initialBalances.push(initial === undefined ? "NULL" : formatUnits(initial, table.scale));
    insertedBalances.push(inserted === undefined ? "NULL" : formatUnits(inserted, table.scale));
  }
  const spellings = paddedKeys ? listSpellings(paddedKeys, keys).filter(table.canStore) : [];
  return [`{${initialBalances}}`, `{${insertedBalances}}`, toArrayLiteral(spellings)];
}

/** Returns the error as the driver would have reported it, except for its place in the server's source. */
function rebuildFailure([code, message = "", ...values]: readonly string[]): QueryFailure {
  const cause = new pg.DatabaseError(message, 0, "error");
  for (const [index, name] of Object.keys(diagnostics).entries())
    Reflect.set(cause, name, values[index] || undefined);
  // The first line of the context names the statement, with these words in every language.
  const isRaised = /^(?=.*PL\/pgSQL).*\bRAISE\b/.test(cause.where ?? "");
  const routine = isRaised ? "exec_stmt_raise" : undefined;
  return new QueryFailure(Object.assign(cause, { severity: "ERROR", code, routine }));
}
