import { performance } from "node:perf_hooks";
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { idleMsMax } from "../limits.ts";
import { RaceProblem } from "../problem.ts";
import type { World } from "../run/world.ts";
import { noTransaction } from "./channel.ts";
import type { Link } from "./link.ts";
import { resetSession } from "./session-state.ts";
import { isDraining, type Switchboard } from "./switchboard.ts";

/**
 * Forgets the calls of the last order. If that ended early, their statements fail until they have finished.
 * Returns the names of the calls that did not finish within `msMax`.
 */
export async function endOrder(board: Switchboard, msMax = idleMsMax): Promise<readonly string[]> {
  const unfinished = () => board.callers.filter(({ isFinished }) => !isFinished);
  await resumeLinks(board);
  if (isDraining(board)) {
    await waitUntil(
      () => unfinished().length === 0 && ![...board.links].some((it) => it.isServed()),
      msMax,
    );
    await Promise.all([...board.links].filter(hasTurns).map(rollBack));
  }
  const names = unfinished().map(({ name }) => name);
  Object.assign(board, { callers: [], isDraining: false });
  return names;
}

/**
 * Prepares the application's connections for a reset of the database, and pauses them until `resumeLinks`. A
 * poller's request would otherwise come between our commands, or deadlock with the reset.
 */
export async function resetSessions(board: Switchboard): Promise<void> {
  if (!(await pauseLinks(board))) {
    throw new RaceProblem(
      "The application keeps a transaction open while no call is running, so the database cannot be reset. Commit or roll back after each use.",
    );
  }
  await Promise.all([...board.links].map(({ channel }) => resetSession(channel)));
}

/** Lets no connection start a transaction, and returns whether those in progress, such as a poller's, have ended. */
export function pauseLinks(board: Switchboard): Promise<boolean> {
  const isUsed = ({ channel, isIdle }: Link) =>
    (channel.transaction.isUsed || !isIdle()) && !channel.upstream.isClosed();
  board.paused ??= [];
  return waitUntil(() => ![...board.links].some(isUsed), idleMsMax);
}

/** Lets the paused connections go on. Their requests have run when it resolves, so no call is taken for the sender. */
export async function resumeLinks(board: Switchboard): Promise<void> {
  const paused = board.paused ?? [];
  board.paused = undefined;
  if (paused.length === 0) return;
  for (const resume of paused) resume();
  await setImmediate();
  await waitUntil(() => ![...board.links].some(({ isServed }) => isServed()), idleMsMax);
}

/** Resets the database outside an order. */
export async function resetDatabase(board: Switchboard, world: World): Promise<void> {
  await resetSessions(board);
  await world.reset(board.level);
  await resumeLinks(board);
}

/** Throws the error that has come up since the last call of this function. */
export function throwTrouble(board: Switchboard): void {
  const { trouble } = board;
  board.trouble = undefined;
  if (trouble !== undefined) throw trouble;
}

/** Runs `work`, and lets the application's statements through in the meantime. */
export async function outsideCalls<Result>(
  board: Switchboard,
  work: () => Result,
  onStatement: (text: string) => void = () => undefined,
): Promise<Awaited<Result>> {
  const earlier = board.onOutside;
  board.onOutside = onStatement;
  try {
    return await work();
  } finally {
    board.onOutside = earlier;
  }
}

function hasTurns({ channel }: Link): boolean {
  return channel.transaction.hasTakenTurns;
}

async function rollBack({ channel }: Link): Promise<void> {
  await channel.upstream.run("rollback");
  channel.transaction = noTransaction;
}

async function waitUntil(isDone: () => boolean, msMax: number): Promise<boolean> {
  const deadline = performance.now() + msMax;
  while (!isDone() && performance.now() < deadline) await sleep(1);
  return isDone();
}
