import { performance } from "node:perf_hooks";
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { idleMsMax } from "../../common/limits.ts";
import { RaceProblem, UndecidedError } from "../../common/problem.ts";
import type { RaceSchema } from "../../database/schema.ts";
import type { RaceDatabaseState } from "../../scheduler/database-state.ts";
import { isReadOnlyQuery } from "../../sql/hazards.ts";
import { toStatementShape } from "../../sql/literals.ts";
import {
  isAwaitingServer,
  isDraining,
  noTransaction,
  type ProxyLink,
  type ProxyState,
} from "./proxy-state.ts";
import { resetSession } from "./session-state.ts";

const checkIntervalMs = 10;

/**
 * Clears the calls of the previous interleaving. If it ended early, their statements fail until the calls have
 * finished. Returns the names of the calls that did not finish within `msMax` milliseconds.
 */
export async function endInterleaving(
  proxy: ProxyState,
  msMax = idleMsMax,
): Promise<readonly string[]> {
  const getUnfinishedCalls = () => proxy.callers.filter(({ isFinished }) => !isFinished);
  await resumeLinks(proxy);
  if (isDraining(proxy)) {
    await waitUntil(() => getUnfinishedCalls().length === 0 && !isAwaitingServer(proxy), msMax);
    await Promise.all([...proxy.links].filter(hasTakenSteps).map(rollBack));
  }
  for (const { callSession } of proxy.callers) await (await callSession?.opened)?.upstream.close();
  const names = getUnfinishedCalls().map(({ name }) => name);
  Object.assign(proxy, { callers: [], isDraining: false });
  return names;
}

/**
 * Prepares the application's connections for a reset of the database, and pauses them until `resumeLinks` is called. A
 * background polling query could otherwise run between our commands, or deadlock with the reset.
 */
export async function resetSessions(proxy: ProxyState): Promise<void> {
  if (!(await pauseLinks(proxy))) {
    throw new RaceProblem(
      "The application keeps a transaction open while no call is running, so the database cannot be reset. Commit or roll back after each use.",
    );
  }
  await Promise.all([...proxy.links].map(({ channel }) => resetSession(channel)));
}

/**
 * Stops the proxied connections (links) from starting transactions. Waits for the transactions in progress, and
 * returns whether they ended in time.
 */
export function pauseLinks(proxy: ProxyState): Promise<boolean> {
  const isUsed = ({ channel, isIdle }: ProxyLink) =>
    (channel.transaction.isUsed || !isIdle()) && !channel.upstream.isClosed();
  proxy.resumeCallbacks ??= [];
  return waitUntil(() => ![...proxy.links].some(isUsed), idleMsMax);
}

/**
 * Resumes the paused connections, and waits for their delayed requests to run, so that those are not attributed to a
 * call.
 */
export async function resumeLinks(proxy: ProxyState): Promise<void> {
  const paused = proxy.resumeCallbacks ?? [];
  proxy.resumeCallbacks = undefined;
  if (paused.length === 0) return;
  for (const resume of paused) resume();
  await setImmediate();
  await waitUntil(() => !isAwaitingServer(proxy), idleMsMax);
}

/** Resets the database outside an interleaving. */
export async function resetDatabase(proxy: ProxyState, dbState: RaceDatabaseState): Promise<void> {
  await resetSessions(proxy);
  await dbState.reset(proxy.level);
  await resumeLinks(proxy);
}

/** Throws the error that was recorded since the last call of this function, if any. */
export function throwPendingError(proxy: ProxyState): void {
  const { pendingError } = proxy;
  proxy.pendingError = undefined;
  if (pendingError !== undefined) throw pendingError;
}

/** Runs `work`. In the meantime, the application's statements go straight to the server without being scheduled. */
export async function runOutsideCalls<Result>(
  proxy: ProxyState,
  work: () => Result,
  onStatement: NonNullable<ProxyState["onStatementOutsideCalls"]> = () => undefined,
): Promise<Awaited<Result>> {
  const previous = proxy.onStatementOutsideCalls;
  proxy.onStatementOutsideCalls = onStatement;
  try {
    return await work();
  } finally {
    proxy.onStatementOutsideCalls = previous;
  }
}

/** Watches the idle application for `ms` milliseconds, and returns the statements it sends that a call could notice. */
export async function watchIdle(proxy: ProxyState, ms: number): Promise<readonly string[]> {
  const texts = new Set<string>();
  // On a busy machine, count time only while this process is running and the application is not waiting for the
  // server.
  const watch = async () => {
    let idleMs = 0;
    for (let totalMs = 0; idleMs < ms && totalMs < 4 * ms; totalMs += checkIntervalMs) {
      await sleep(checkIntervalMs);
      if ([...proxy.links].every((link) => link.isIdle())) idleMs += checkIntervalMs;
    }
  };
  await runOutsideCalls(proxy, watch, (text) => void texts.add(text));
  return [...texts];
}

/**
 * Lets the application's background polling queries run without being scheduled. Throws `UndecidedError` if one of
 * them may write or lock.
 */
export function allowPollers(
  proxy: ProxyState,
  texts: readonly string[],
  schema: RaceSchema,
): void {
  const [firstWrite] = texts
    .filter((text) => !isReadOnlyQuery(text, schema.code.functions))
    .map(toStatementShape)
    .sort();
  if (firstWrite !== undefined) {
    throw new UndecidedError({
      code: "background_write",
      message: `the application writes or locks while no call is running; turn its job runners and pollers off: ${firstWrite}`,
    });
  }
  for (const text of texts) proxy.pollingShapes.add(toStatementShape(text));
}

function hasTakenSteps({ channel }: ProxyLink): boolean {
  return channel.transaction.hasTakenSteps;
}

async function rollBack({ channel }: ProxyLink): Promise<void> {
  await channel.upstream.run("rollback");
  channel.transaction = noTransaction;
}

async function waitUntil(isDone: () => boolean, msMax: number): Promise<boolean> {
  const deadline = performance.now() + msMax;
  while (!isDone() && performance.now() < deadline) await sleep(1);
  return isDone();
}
