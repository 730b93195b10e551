import type { Int } from "../../../bosatsu/evaluate/int.ts";
import { listLegs } from "../../program/legs.ts";
import { isRowBound } from "../../rules/rules.ts";
import { listAdmittedOperations } from "../commit/admitted-operations.ts";
import { encodeLegs } from "../commit/admitted-table.ts";
import { listRowBounds } from "../commit/broken-limits.ts";
import {
  canGuardLegs,
  changeRowsInLoop,
  countMostLegs,
  listLoopValues,
  toLoopStatements,
} from "../commit/loop-writes.ts";
import type { BatchEntry } from "../commit/model.ts";
import { isRejection, TransactionConflict } from "../commit/retry.ts";
import { computeScope } from "../commit/scope.ts";
import type { AdmitRun, SerialProgress } from "../commit/serial-steps.ts";
import {
  bindLoop,
  formatLoopParameter,
  type LoopStatement,
  parseLoopReport,
  quoteWithDollars,
  readLoopReport,
} from "../commit/server-loop.ts";
import type { DecidedStep } from "../commit/steps.ts";
import type { Transaction } from "../commit/transaction.ts";
import { splitWriteSet } from "../commit/write-set.ts";
import { toArrayLiteral } from "../session.ts";
import { quoteColumns } from "../table/statements.ts";
import { type GuardedWriter, recordAttempt } from "./guarded-write.ts";
import { formatTotals, type KeyTotals, sumByKey } from "./key-totals.ts";
import { buildRowTest } from "./row-test.ts";

// The guarded write for operations that are decided one at a time. The server tests the rules before and after each
// operation's writes. The loop admits an operation only if a step of `runSerially` would, without a warning. If the test
// before fails, it stops, and resumes after that operation's step. If the test after fails, the transaction restarts.

/** The positions of an iteration's values. Those in between belong to `changeRowsInLoop`. */
const positions = { legs: 1, countedLegs: 8, keys: 9, debits: 10, credits: 11, balances: 12 };

/** The fewest operations that a loop is offered. Those after its stop are encoded again. */
const offerMin = 64;

/** A loop is replanned at each execution, which costs more than the steps of a shorter run. */
const usefulRunMin = 3;

/** The most operations that go without the loop after several short runs. It is then tried again. */
const pauseMax = 31;

/** The number of batches after a deferral in which more are expected. */
const cautiousBatchCount = 8;

/** How many operations the next loop is offered, the last pause, and the index before which no loop starts. */
type Pace = { readonly offer: number; readonly pause: number; readonly resumeAt: number };

/** Returns the loop for one batch. After a failure it becomes cautious, and if it was cautious, it declines. */
export function createGuardedLoop(writer: GuardedWriter): AdmitRun {
  let declines = writer.skips.remaining > 0 || writer.target.userWrites?.callback !== undefined;
  let pace = getFirstPace(writer);
  const restart = (error: unknown): never => {
    if (!isRejection(error)) throw error;
    declines = writer.cautiousBatches > 0;
    writer.cautiousBatches ||= 1;
    if (declines) recordAttempt(writer, false);
    throw new TransactionConflict("an operation does not fit");
  };
  return async (transaction, entries, progress) => {
    const { decidedCount: start, mustResetModes } = progress;
    if (start === 0) pace = getFirstPace(writer);
    if (declines || start < pace.resumeAt) return [];
    const loop = bindGuardedLoop(
      writer,
      transaction,
      entries.slice(start, start + pace.offer),
      progress,
    );
    if (loop === undefined) return [];
    const reset = mustResetModes ? [{ text: transaction.resetModesSql }] : [];
    const results = await transaction
      .session(...reset, ...loop.statements, readLoopReport)
      .catch(restart);
    const [stop] = parseLoopReport(results.at(-1));
    const admitted = loop.operations.slice(0, stop?.index);
    pace = getNextPace(pace, start, admitted.length, stop !== undefined);
    if (start + admitted.length === entries.length) recordAttempt(writer, true);
    return admitted;
  };
}

/** Makes the next loops cautious if a batch had a step that wrote nothing. */
export function recordSteps(writer: GuardedWriter, steps: readonly DecidedStep[]): void {
  writer.cautiousBatches = steps.every(({ isWritten }) => isWritten)
    ? Math.max(0, writer.cautiousBatches - 1)
    : cautiousBatchCount;
}

function getFirstPace({ cautiousBatches }: GuardedWriter): Pace {
  return {
    offer: cautiousBatches > 0 ? offerMin : Number.POSITIVE_INFINITY,
    pause: 0,
    resumeAt: 0,
  };
}

/** Returns the pace after a loop has admitted `count` operations from the index `start`. */
function getNextPace(pace: Pace, start: number, count: number, hasStopped: boolean): Pace {
  const pause = count < usefulRunMin ? Math.min(2 * pace.pause + 1, pauseMax) : 0;
  const resumeAt = start + count + (hasStopped ? 1 : 0) + pause;
  return { offer: Math.max(offerMin, Math.ceil(1.5 * count)), pause, resumeAt };
}

/** Returns the totals of each operation, up to the first that is invalid, or needs a new row, a sum or a count of its matches. */
function listLeadingTotals(
  { target, summedKeys }: GuardedWriter,
  entries: readonly BatchEntry[],
  balances: ReadonlyMap<string, Int>,
) {
  const leading: ReadonlyMap<string, KeyTotals>[] = [];
  for (const entry of entries) {
    const isPlain = entry.footprint.every((key) => balances.has(key) && !summedKeys.has(key));
    const { length } = listLegs(target.model.program, entry.request);
    const totals =
      isPlain && canGuardLegs(target.userWrites?.statements ?? [], length)
        ? sumByKey(target.model.program, [entry])
        : undefined;
    if (totals === undefined) break;
    leading.push(totals);
  }
  return leading;
}

/** Returns the loop for as many of the offered operations as it can write, or undefined if those are fewer than two. */
function bindGuardedLoop(
  writer: GuardedWriter,
  transaction: Transaction,
  offered: readonly BatchEntry[],
  { balances, earlierCount }: SerialProgress,
) {
  const { target } = transaction;
  const { model, table } = target;
  const leading = listLeadingTotals(writer, offered, balances);
  if (leading.length < 2) return undefined;
  const entries = offered.slice(0, leading.length);
  const scope = computeScope(model.program, entries);
  const initial = new Map(Array.from(scope.keys, (key) => [key, balances.get(key) ?? 0]));
  const operations = listAdmittedOperations(target, entries, initial);
  const legCount = countMostLegs(operations);
  const writeSets = splitWriteSet(balances, entries, { scope, rows: balances }, target);
  const countsOrdinal = transaction.dependencies.writePlan.countsOrdinal.includes(true);
  const values: string[] = [];
  for (const [index, operation] of operations.entries()) {
    const totals = leading[index] ?? new Map<string, KeyTotals>();
    const keys = [...totals.keys()];
    values.push(
      ...listLoopValues(operation, writeSets[index]),
      countsOrdinal ? encodeLegs([operation], earlierCount + index) : "",
      toArrayLiteral(keys),
      formatTotals(totals, "debits", table.scale),
      formatTotals(totals, "credits", table.scale),
      `{${keys.map((key) => operation.legs.findLast((leg) => leg.key === key)?.after).join()}}`,
    );
  }
  return { operations, statements: bindLoop(buildLoop(writer, transaction, legCount), values) };
}

function buildLoop(
  { tables: { rules, ids }, cautiousBatches }: GuardedWriter,
  { target, dependencies: { writePlan, runsUserCode }, resetModesSql }: Transaction,
  legCount: number,
) {
  const { table, userWrites } = target;
  const { key, balance, amountArrayType } = quoteColumns(table);
  const formatKeys = (keys: readonly string[]) => quoteWithDollars(toArrayLiteral(keys));
  const keys = `${formatLoopParameter(positions.keys)}::${key.arrayType}`;
  const amounts = (position: number) => `${formatLoopParameter(position)}::${amountArrayType}`;
  const testRows = (source: string, test: string, otherwise = {}): LoopStatement => ({
    text: `select (count(*) = cardinality(${keys}) and bool_and((${test}) is true))::text
from ${source} join ${table.sql} as a on ${key.equals("yichus_key")}`,
    returnsRows: true,
    expected: { value: "'true'", ...otherwise },
  });
  const later = listRowBounds(target).flatMap(({ bound, isAfter }) => (isAfter ? [bound] : []));
  // Testing the later limits twice takes a fifth more time, so only a cautious loop does.
  const earlier = rules.bounds.filter((bound) => cautiousBatches > 0 || !later.includes(bound));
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
    { message: "yichus: this batch is decided one at a time" },
  );
  const writes = (userWrites?.statements ?? []).flatMap((statement) => {
    const position = writePlan.countsOrdinal[statement.index]
      ? positions.countedLegs
      : positions.legs;
    return toLoopStatements(statement, position, legCount);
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
    separator: mayDefer ? resetModesSql : undefined,
  };
}
