import type { Int } from "../../../bosatsu/evaluate/int.ts";
import { type EncodedOperation, listAdmittedOperations } from "../commit/admitted-operations.ts";
import type { BatchEntry } from "../commit/model.ts";
import { isLockTimeout, isRejection } from "../commit/retry.ts";
import { runCallback } from "../commit/run-callback.ts";
import { nameSavepoint } from "../commit/savepoint-name.ts";
import type { CommitTarget } from "../commit/target.ts";
import type { QuerySession } from "../session.ts";
import type { WriteCallback } from "../types.ts";
import { bisect } from "./bisect.ts";

/** When a screening last found each operation's callback blocked, on the clock of `performance.now`. */
export type BlockedCallbacks = WeakMap<BatchEntry, number>;

/**
 * How long a screening tries the operations that were blocked before, in milliseconds. The rest count as still blocked,
 * and come first in the next screening.
 */
const recheckMsMax = 200;

const savepoint = nameSavepoint("screening");

type Candidate = { readonly entry: BatchEntry; readonly operation: EncodedOperation };

type CallbackScreening = {
  readonly session: QuerySession;
  readonly target: CommitTarget;
  readonly callback: WriteCallback;
  readonly blockedAt: BlockedCallbacks;
};

/** Returns the operations for which the callback would wait for a lock. The caller must roll back. */
export async function screenCallback(
  screening: CallbackScreening,
  entries: readonly BatchEntry[],
  balancesBefore: Map<string, Int>,
): Promise<readonly BatchEntry[]> {
  const { session, target, blockedAt } = screening;
  const candidates = entries.flatMap((entry) =>
    listAdmittedOperations(target, [entry], balancesBefore).map((operation) => ({
      entry,
      operation,
    })),
  );
  const isBlocked = ({ entry }: Candidate) => blockedAt.has(entry);
  const getTime = ({ entry }: Candidate) => blockedAt.get(entry) ?? 0;
  const earlier = candidates.filter(isBlocked).sort((a, b) => getTime(a) - getTime(b));
  const others = candidates.filter((candidate) => !isBlocked(candidate));
  await session({ text: `set local lock_timeout = 1; savepoint ${savepoint}` });
  if (others.length > 0) await markBlocked(screening, others);
  const deadline = performance.now() + recheckMsMax;
  for (const candidate of earlier) {
    if (performance.now() > deadline) break;
    blockedAt.delete(candidate.entry);
    await markBlocked(screening, [candidate]);
  }
  return candidates.filter(isBlocked).map(({ entry }) => entry);
}

/** A group that fails is bisected too, because the failure can hide a later lock. */
async function markBlocked(
  screening: CallbackScreening,
  group: readonly Candidate[],
): Promise<void> {
  const outcome = await tryCallback(screening, group);
  if (outcome === "passed") return;
  const { faulty, halves } = bisect(group);
  if (faulty !== undefined && outcome === "blocked")
    screening.blockedAt.set(faulty.entry, performance.now());
  for (const half of halves) await markBlocked(screening, half);
}

/** Runs the callback and its deferred triggers, and undoes their writes. */
async function tryCallback(
  { session, target, callback }: CallbackScreening,
  group: readonly Candidate[],
): Promise<"passed" | "failed" | "blocked"> {
  const undo = `rollback to ${savepoint}`;
  try {
    const operations = group.map(({ operation }) => operation);
    await runCallback(target.connection, callback, operations);
    await session({ text: `set constraints all immediate; ${undo}`, isUserCode: true });
    return "passed";
  } catch (error) {
    if (!isLockTimeout(error) && !isRejection(error)) throw error;
    await session({ text: undo });
    return isLockTimeout(error) ? "blocked" : "failed";
  }
}
