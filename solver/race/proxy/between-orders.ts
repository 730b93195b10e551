import { setTimeout as sleep } from "node:timers/promises";
import { idleMsMax } from "../limits.ts";
import { RaceProblem } from "../problem.ts";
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

/** Prepares the application's connections for a reset of the database. */
export async function resetSessions(board: Switchboard): Promise<void> {
  const isUsed = ({ channel }: Link) => channel.transaction.isUsed && !channel.upstream.isClosed();
  // A poller may be in the middle of a transaction.
  if (!(await waitUntil(() => ![...board.links].some(isUsed), idleMsMax))) {
    throw new RaceProblem(
      "The application keeps a transaction open while no call is running, so the database cannot be reset. Commit or roll back after each use.",
    );
  }
  await Promise.all([...board.links].map(({ channel }) => resetSession(channel)));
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
