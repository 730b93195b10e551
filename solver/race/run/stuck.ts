import type { Slots } from "./slots.ts";
import type { Order } from "./take-turn.ts";

/** Returns what each stuck side waits for. These are deadlocks that the server cannot detect. */
export async function explainStuck(
  { world, sides }: Order,
  { max, queue }: Slots,
): Promise<readonly string[]> {
  const told: string[] = [];
  for (const { name, requests, ended } of sides) {
    const [waiting] = requests;
    if (waiting === undefined) {
      if (ended === undefined) {
        const what = `a connection: the pool (size ${max}) is exhausted`;
        told.push(`${name} is waiting for ${queue.length > 0 ? what : "another call"}`);
      }
      continue;
    }
    const { rows } = await world.observer.query<{ pids: readonly number[] }>(
      "select pg_blocking_pids($1) as pids",
      [waiting.session.process],
    );
    const holders = sides.flatMap((side) =>
      [...side.sessions].some(({ process }) => rows[0]?.pids.includes(process)) ? [side.name] : [],
    );
    const whose = holders.includes(name)
      ? `another connection of ${name}`
      : holders.join(" and ") || "a connection outside the calls";
    told.push(`${name} is blocked forever on a lock held by ${whose}: ${waiting.query.text}`);
  }
  return told;
}
