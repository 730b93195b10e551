import { type QuerySession, type SqlStatement, toArrayLiteral } from "../session.ts";
import * as sql from "../table/statements.ts";
import { decideRows } from "./decide-rows.ts";
import { lockAndRead } from "./lock-and-read.ts";
import { changeRowsInLoop, countMostLegs, listLoopValues, loopValueCount } from "./loop-writes.ts";
import type { BatchEntry } from "./model.ts";
import { isRejection, transact } from "./retry.ts";
import { refreshSchema } from "./schema.ts";
import { computeScope } from "./scope.ts";
import {
  bindLoop,
  formatLoopParameter,
  type LoopStatement,
  parseLoopReport,
  readLoopReport,
} from "./server-loop.ts";
import { prepareWrites, takeSnapshot } from "./steps.ts";
import type { CommitTarget } from "./target.ts";
import { waitForRows } from "./wait-for-rows.ts";
import { changeRows, type OrderedWrites } from "./write-requests.ts";

/** What happened to the operations that did not pass a screening, by id. */
export type Suspects = ReadonlyMap<string, "failed" | "blocked">;

/**
 * Tries each operation in turn, without waiting for the locks of its writes, and rolls back. The result only says where
 * to cut the batch: no callback runs, and `admitted` has the balances of a batch in which nothing fails.
 */
export async function screenBatch(
  target: CommitTarget,
  entries: readonly BatchEntry[],
): Promise<Suspects> {
  try {
    return await transact(target.connection, (session) => screen(session, target, entries));
  } catch {
    // Without suspects, the batch is bisected. It then meets any lasting error again, and reports it.
    return new Map();
  }
}

async function screen(
  session: QuerySession,
  target: CommitTarget,
  entries: readonly BatchEntry[],
): Promise<Suspects> {
  const { locks, readsOtherRows, writePlan, runsUserCode } = await refreshSchema(
    session,
    target,
    [],
  );
  const resetsModes = runsUserCode || writePlan.hasDeferredTriggers;
  const scope = computeScope(target.model.program, entries);
  const { rows, records, resetModesSql } = await waitForRows(
    session,
    target,
    scope.keys,
    (lockWaitMs) =>
      lockAndRead(
        session,
        { ...target, lockWaitMs, locks, readsOtherRows, resetsModes },
        entries,
        scope.keys,
      ),
  );
  const applied = new Set(records.map(([id]) => id));
  const newEntries = entries.filter(({ request }) => !applied.has(request.id));
  const snapshot = await takeSnapshot({ session, target }, scope, rows);
  const decided = decideRows(target.model, newEntries, snapshot, target);
  const writes = prepareWrites({ target, isSplit: true }, newEntries, decided, snapshot);
  const ending = resetsModes
    ? [{ text: `set constraints all immediate; ${resetModesSql}`, returnsRows: false }]
    : [];
  const mayNet = !resetsModes && !writePlan.observesBalances && writes?.created.keys.length === 0;
  const isNetted = mayNet && (await tryNetChange(session, target, writes));
  const loop = writes === undefined ? [] : bindScreening(target, writes, ending, isNetted);
  const results = await session(...loop, { text: "rollback" });
  return new Map(
    parseLoopReport(results.at(-2)).map(({ index, sqlState }) => [
      writes?.operations[index]?.id ?? "",
      sqlState === "55P03" ? "blocked" : "failed",
    ]),
  );
}

/** Changes all balances at once, which halves the cost of the loop. Returns false, and undoes that, if it fails. */
async function tryNetChange(
  session: QuerySession,
  { table }: CommitTarget,
  writes: Omit<OrderedWrites, "earlierCount">,
): Promise<boolean> {
  try {
    await session({ text: "savepoint yichus_net" }, changeRows(table, writes.ids, writes));
    return true;
  } catch (error) {
    if (!isRejection(error)) throw error;
    await session({ text: "rollback to yichus_net" });
    return false;
  }
}

function bindScreening(
  { table, userWrites }: CommitTarget,
  { ids, operations, created, split }: Omit<OrderedWrites, "earlierCount">,
  ending: readonly LoopStatement[],
  isNetted: boolean,
): readonly SqlStatement[] {
  const writeSets = isNetted ? [] : split();
  const values = operations.flatMap((operation, index) => {
    const own = writeSets[index];
    const newRows = own === undefined ? [] : [own.created.keys, own.created.balances];
    return [...listLoopValues(operation, own), ...newRows.map(toArrayLiteral)];
  });
  const create = sql.formatCreate(table, (position) =>
    formatLoopParameter(loopValueCount + position),
  );
  const legCount = countMostLegs(operations);
  const statements = [
    ...(created.keys.length > 0 ? [{ text: create, returnsRows: true }] : []),
    // After a failure, the balances differ from those that were computed, so they are not checked.
    ...(isNetted ? [] : [{ text: changeRowsInLoop(table, ids).text, returnsRows: true }]),
    ...(userWrites?.statements ?? []).map(({ format, returnsRows }) => ({
      text: format(formatLoopParameter(1), legCount),
      returnsRows,
    })),
    ...ending,
  ];
  const loop = {
    statements,
    parameterCount: values.length / operations.length,
    separator: undefined,
    skipsFailures: true,
  };
  return [{ text: "set local lock_timeout = 1" }, ...bindLoop(loop, values), readLoopReport];
}
