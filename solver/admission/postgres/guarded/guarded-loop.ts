import type { Int } from "../../../bosatsu/evaluate/int.ts";
import { isRowBound } from "../../rules/rules.ts";
import { listAdmittedOperations } from "../commit/admitted-operations.ts";
import { encodeLegs } from "../commit/admitted-table.ts";
import { listRowBounds } from "../commit/broken-limits.ts";
import type { AdmitAll } from "../commit/commit-batch.ts";
import type { BatchEntry } from "../commit/model.ts";
import { isRejection, TransactionConflict } from "../commit/retry.ts";
import { computeScope } from "../commit/scope.ts";
import {
  bindLoop,
  formatLoopParameter,
  type LoopStatement,
  quoteWithDollars,
} from "../commit/server-loop.ts";
import { listFinalChecks, type Transaction } from "../commit/transaction.ts";
import { changeRowsInLoop, listLoopValues } from "../commit/write-requests.ts";
import { splitWriteSet } from "../commit/write-set.ts";
import { type QueryRows, type SqlStatement, sendRequests, toArrayLiteral } from "../session.ts";
import { parseUnits } from "../table/column-types.ts";
import { quoteColumns } from "../table/statements.ts";
import { type GuardedWriter, recordAttempt } from "./guarded-write.ts";
import { formatTotals, sumByKey } from "./key-totals.ts";
import { buildRowTest } from "./row-test.ts";

// The guarded write for operations that are decided one at a time. The server tests the rules before and after each
// operation's writes. The loop succeeds only if `runSerially` would admit every operation without a warning, and leaves
// every other verdict to it.

/** The positions of an iteration's values. Those in between belong to `changeRowsInLoop`. */
const positions = { legs: 1, countedLegs: 8, keys: 9, debits: 10, credits: 11, balances: 12 };

/** Returns the attempt for one batch. Once an operation has not fit, it declines. */
export function createGuardedLoop(writer: GuardedWriter): AdmitAll {
  let hasFailed = false;
  return async (transaction, entries, { rows }) => {
    if (hasFailed || writer.skips.remaining > 0 || entries.length < 2) return false;
    const loop = bindGuardedLoop(writer, transaction, entries, rows);
    if (loop === undefined) return false;
    try {
      await sendRequests(transaction.session, [...loop, ...listFinalChecks(transaction)]);
    } catch (error) {
      if (!isRejection(error)) throw error;
      hasFailed = true;
    }
    recordAttempt(writer, !hasFailed);
    if (hasFailed) throw new TransactionConflict("an operation does not fit");
    return true;
  };
}

/** Returns undefined if the batch needs anything that the loop cannot do, such as a callback, a new row or a sum. */
function bindGuardedLoop(
  writer: GuardedWriter,
  transaction: Transaction,
  entries: readonly BatchEntry[],
  rows: QueryRows,
): readonly SqlStatement[] | undefined {
  const { target } = transaction;
  const { model, table, userWrites } = target;
  if (userWrites?.callback !== undefined) return undefined;
  const scope = computeScope(model.program, entries);
  const balances = parseBalances(rows, table.scale);
  if (scope.groups.length > 0 || ![...scope.keys].every((key) => balances.has(key)))
    return undefined;
  const operations = listAdmittedOperations(target, entries, new Map(balances));
  const legCount = operations.reduce((most, { legs }) => Math.max(most, legs.length), 0);
  if (legCount > 1 && userWrites?.statements.some(({ legCheck }) => legCheck !== undefined))
    return undefined;
  const writeSets = splitWriteSet(balances, entries, { scope, rows: balances }, target);
  const countsOrdinal = transaction.dependencies.writePlan.countsOrdinal.includes(true);
  const values: string[] = [];
  for (const [index, operation] of operations.entries()) {
    const totals = sumByKey(model.program, entries.slice(index, index + 1));
    if (totals === undefined) return undefined;
    const keys = [...totals.keys()];
    values.push(
      ...listLoopValues(operation, writeSets[index]),
      countsOrdinal ? encodeLegs([operation], index) : "",
      toArrayLiteral(keys),
      formatTotals(totals, "debits", table.scale),
      formatTotals(totals, "credits", table.scale),
      `{${keys.map((key) => operation.legs.findLast((leg) => leg.key === key)?.after).join()}}`,
    );
  }
  return bindLoop(buildLoop(writer, transaction, legCount), values);
}

/** Leaves out an unusable balance, which only the transaction reports. */
function parseBalances(rows: QueryRows, scale: number): ReadonlyMap<string, Int> {
  const balances = new Map<string, Int>();
  for (const [key, text] of rows) {
    const balance = parseUnits(text ?? "NULL", scale);
    if (balance !== undefined) balances.set(key ?? "", balance);
  }
  return balances;
}

function buildLoop(
  { tables: { rules, ids } }: GuardedWriter,
  { target, dependencies: { writePlan, runsUserCode } }: Transaction,
  legCount: number,
) {
  const { table, userWrites } = target;
  const { key, balance, amountArrayType } = quoteColumns(table);
  const formatKeys = (keys: readonly string[]) => quoteWithDollars(toArrayLiteral(keys));
  const keys = `${formatLoopParameter(positions.keys)}::${key.arrayType}`;
  const amounts = (position: number) => `${formatLoopParameter(position)}::${amountArrayType}`;
  const testRows = (source: string, test: string): LoopStatement => ({
    text: `select (count(*) = cardinality(${keys}) and bool_and((${test}) is true))::text
from ${source} join ${table.sql} as a on ${key.equals("yichus_key")}`,
    returnsRows: true,
    expected: { value: "'true'", message: "yichus: this batch is decided one at a time" },
  });
  const later = listRowBounds(target).flatMap(({ bound, isAfter }) => (isAfter ? [bound] : []));
  const earlier = rules.bounds.filter((bound) => !later.includes(bound));
  const before = testRows(
    `(select unnest(${keys}), unnest(${amounts(positions.debits)}), unnest(${amounts(positions.credits)})) as yichus_totals (yichus_key, yichus_debits, yichus_credits)`,
    buildRowTest({ rules, table }, { formatKeys, bounds: earlier }),
  );
  // With totals of zero, the balance itself must be within every limit.
  const remaining = rules.bounds.filter((bound) => isRowBound(bound) && bound.check !== "before");
  const after = testRows(
    `(select unnest(${keys}), unnest(${amounts(positions.balances)})) as yichus_results (yichus_key, yichus_balance)
cross join (select 0, 0) as yichus_totals (yichus_debits, yichus_credits)`,
    `a.${balance} = yichus_balance and ${buildRowTest({ rules, table }, { formatKeys, bounds: remaining, testsConditions: false })}`,
  );
  const writes = (userWrites?.statements ?? []).map(({ format, returnsRows, index }) => {
    const position = writePlan.countsOrdinal[index] ? positions.countedLegs : positions.legs;
    return { text: format(formatLoopParameter(position), legCount), returnsRows };
  });
  const mayDefer = runsUserCode || writePlan.hasDeferredTriggers;
  return {
    statements: [
      ...(earlier.length + rules.conditions.length > 0 ? [before] : []),
      changeRowsInLoop(table, ids),
      ...writes,
      ...(mayDefer ? [{ text: "set constraints all immediate", returnsRows: false }] : []),
      after,
    ],
    parameterCount: positions.balances,
    separator: mayDefer ? "set constraints all deferred" : undefined,
  };
}
