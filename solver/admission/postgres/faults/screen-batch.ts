import { getWitnessOrder } from "../../replay/orders.ts";
import { decideRows } from "../commit/decide-rows.ts";
import { sumByKey } from "../commit/key-totals.ts";
import { lockAndRead } from "../commit/lock-and-read.ts";
import type { BatchEntry } from "../commit/model.ts";
import { transact } from "../commit/retry.ts";
import { refreshSchema } from "../commit/schema.ts";
import { computeScope } from "../commit/scope.ts";
import { takeSnapshot } from "../commit/steps.ts";
import type { CommitTarget } from "../commit/target.ts";
import { waitForRows } from "../commit/wait-for-rows.ts";
import { encodeLoopOperation, joinLoopOperations, parseLoopReport } from "../loop/loop-data.ts";
import { bindLoopBlock, formatLoopBody } from "../loop/loop-sql.ts";
import type { QuerySession } from "../session.ts";
import { type BlockedCallbacks, screenCallback } from "./screen-callback.ts";

// A screening is a trial run that is rolled back. It finds the operations that make a batch fail or wait.
//
// Suppose that a batch of 100 transfers fails, because the history insert of the 40th violates a foreign key. The error
// does not say which transfer is at fault, and halving the batch until it is found takes about 14 transactions. A
// screening runs each transfer in its own subtransaction, and returns the 40th as "failed". The caller then runs three
// batches: transfers 1 to 39, the 40th alone, and 41 to 100. If the insert had met a locked row instead, the 40th would
// be "blocked", and a service would set it aside.
//
// A suspect is only a guess: the lock may be gone a moment later, and a trigger may behave differently in a subtransaction.
// So no verdict comes from a screening.

/** The SQLSTATE of a lock timeout. */
const lockNotAvailable = "55P03";

/** What happened to the operations that did not pass a screening, by id. */
export type Suspects = ReadonlyMap<string, "failed" | "blocked">;

/**
 * Runs the operations that fit through the operation loop, without waiting for the locks of their writes, and rolls back.
 * The result only says where to cut the batch. The callback runs only if `blockedAt` is given, to find its locks.
 */
export async function screenBatch(
  target: CommitTarget,
  entries: readonly BatchEntry[],
  blockedAt?: BlockedCallbacks,
): Promise<Suspects> {
  try {
    return await transact(target.connection, (session) =>
      screen(session, target, entries, blockedAt),
    );
  } catch {
    // Without suspects, the batch is bisected. It then meets any lasting error again, and reports it.
    return new Map();
  }
}

async function screen(
  session: QuerySession,
  target: CommitTarget,
  entries: readonly BatchEntry[],
  blockedAt: BlockedCallbacks | undefined,
): Promise<Suspects> {
  const dependencies = await refreshSchema(session, target, []);
  const { model, ids } = target;
  const { locks, reach } = dependencies;
  if (ids === undefined) return new Map();
  const scope = computeScope(model.program, entries);
  const { rows, records } = await waitForRows(session, target, scope.keys, (lockWaitMs) =>
    lockAndRead(
      session,
      { ...target, lockWaitMs, locks, reach, resetsModes: false },
      entries,
      scope.keys,
    ),
  );
  const applied = new Set(records.map(([id]) => id));
  const newEntries = entries.filter(({ request }) => !applied.has(request.id));
  // The solver decides, because a Bosatsu specification has no tests in SQL.
  const snapshot = await takeSnapshot({ session, target }, scope, rows, newEntries);
  const { decision, problem } = decideRows(model, newEntries, snapshot, target);
  const admitted = getWitnessOrder(decision).flatMap((index) => newEntries[index] ?? []);
  const { values, legCount } = joinLoopOperations(
    admitted.map((entry) =>
      encodeLoopOperation(target, entry, sumByKey(model.program, [entry]) ?? new Map()),
    ),
  );
  const body = formatLoopBody({ target, ids, dependencies, legCount, checks: undefined });
  const results = await session(...bindLoopBlock(body, values, true));
  const suspects = new Map<string, "failed" | "blocked">();
  for (const [index, { failure }] of parseLoopReport(results.at(-1)).undone) {
    const id = admitted[index]?.request.id ?? "";
    suspects.set(id, failure.sqlState === lockNotAvailable ? "blocked" : "failed");
  }
  const callback = target.userWrites?.callback;
  if (callback !== undefined && blockedAt !== undefined) {
    const written = admitted.filter(({ request }) => !suspects.has(request.id));
    const keys = problem.keys.filter(({ sumOf }) => sumOf === undefined);
    const balances = new Map(keys.map(({ key, initial }) => [key, initial]));
    const screening = { session, target, callback, blockedAt };
    for (const { request } of await screenCallback(screening, written, balances))
      suspects.set(request.id, "blocked");
  }
  await session({ text: "rollback" });
  return suspects;
}
