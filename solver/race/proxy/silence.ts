import { performance } from "node:perf_hooks";
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { silenceMs } from "../limits.ts";
import type { Switchboard } from "./switchboard.ts";

/** Traffic that lasts longer is that of a poller. */
const trafficMsMax = 10 * silenceMs;

/**
 * Waits until the application seems to have sent all that it will: the proxy has no traffic and the application
 * does not compute, twice in a row. Nothing on the wire says so, so this is a guess. Gives up after `msMax`.
 */
export async function untilSilent(
  board: Switchboard,
  isComputing: () => boolean,
  msMax: number,
): Promise<void> {
  const began = performance.now();
  for (let rounds = 0; rounds < 2 && performance.now() - began < msMax; ) {
    const before = board.traffic;
    await sleep(silenceMs / 2);
    const wasComputing = isComputing();
    // Timers run before sockets are read.
    await setImmediate();
    const isServed = [...board.links].some((link) => link.isServed());
    const hasTraffic = board.traffic !== before && performance.now() - began < trafficMsMax;
    rounds = wasComputing || isServed || hasTraffic ? 0 : rounds + 1;
  }
}
