import { createLockTimeoutError } from "./execute.ts";
import type { PoolSlots } from "./pool-slots.ts";
import type { InterleavingState } from "./run-step.ts";

/**
 * Returns what each stuck participant waits for. These are deadlocks that the server cannot detect. Throws an
 * `UndecidedError` if `lock_timeout` would end one of the waits.
 */
export async function explainStuck(
  { dbState, participants, running }: InterleavingState,
  { max, queue }: PoolSlots,
): Promise<readonly string[]> {
  const messages: string[] = [];
  for (const { name, requests, ended } of participants) {
    const timed = requests.find((request) => running.get(request)?.running.hasLockTimeout);
    if (timed !== undefined) throw createLockTimeoutError(name, timed.query.text);
    const [waiting] = requests;
    if (waiting === undefined) {
      if (ended === undefined) {
        const poolMessage = `a connection: the pool (size ${max}) is exhausted`;
        messages.push(`${name} is waiting for ${queue.length > 0 ? poolMessage : "another call"}`);
      }
      continue;
    }
    const { rows } = await dbState.observer.query<{ pids: readonly number[] }>(
      "select pg_blocking_pids($1) as pids",
      [waiting.session.process],
    );
    const holders = participants.flatMap((participant) =>
      [...participant.sessions].some(({ process }) => rows[0]?.pids.includes(process))
        ? [participant.name]
        : [],
    );
    const holderNames = holders.includes(name)
      ? `another connection of ${name}`
      : holders.join(" and ") || "a connection outside the calls";
    messages.push(
      `${name} is blocked forever on a lock held by ${holderNames}: ${waiting.query.text}`,
    );
  }
  return messages;
}
