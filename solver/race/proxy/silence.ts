import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { silenceMs } from "../limits.ts";
import type { Switchboard } from "./switchboard.ts";

/**
 * Waits until the application seems to have sent all that it will: the proxy has no traffic and the application
 * does not compute, twice in a row. Nothing on the wire says so, so this is a guess. Gives up after `msMax`.
 */
export async function untilSilent(
  board: Switchboard,
  isComputing: () => boolean,
  msMax: number,
): Promise<void> {
  const deadline = performance.now() + msMax;
  for (let rounds = 0; rounds < 2 && performance.now() < deadline; ) {
    const before = board.traffic;
    await sleep(silenceMs / 2);
    const wasComputing = isComputing();
    // Timers run before sockets are read.
    await setImmediate();
    const isServed = [...board.links].some((link) => link.isServed());
    rounds = wasComputing || isServed || board.traffic !== before ? 0 : rounds + 1;
  }
}
