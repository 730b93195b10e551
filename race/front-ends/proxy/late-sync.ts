import { setTimeout as sleep } from "node:timers/promises";
import { toReadKey } from "../../sql/literals.ts";
import type { UnitAction } from "./message-units.ts";
import { getMessageType } from "./messages.ts";
import type { ProxyChannel } from "./proxy-state.ts";

/** How long to wait for the message after a Flush. After that, the client counts as waiting for the reply. */
const syncMsMax = 1000;

const flushType = "H";
const syncType = "S";

/**
 * Returns whether a client follows the Flush after a statement with a Sync, without waiting for the reply. Outside a
 * transaction block, that decides whether the statement commits in its own step, so it must not depend on whether both
 * messages arrive in one packet. `inbox` has the client's later messages, and grows during the wait.
 *
 * After Execute and Flush, one client sends Sync at once (true), and another first waits for the reply (false). Only a
 * timeout reveals the second kind. `proxy.flushedKeys` remembers each statement that has timed out, so that the wait
 * is paid once, and not in every run of the race.
 */
export async function isFollowedBySync(
  { proxy, upstream }: ProxyChannel,
  { step, text, leavesPortal }: UnitAction,
  inbox: readonly Buffer[],
): Promise<boolean> {
  if (step !== "execute" || leavesPortal || upstream.state() !== "none") return false;
  const key = toReadKey(text);
  const getNextType = () => inbox.map(getMessageType).find((type) => type !== flushType);
  // Counting the pauses leaves out the time in which this process did not run.
  for (let ms = 0; getNextType() === undefined && !proxy.flushedKeys.has(key); ms += 1) {
    if (ms === syncMsMax) proxy.flushedKeys.add(key);
    await sleep(1);
  }
  return getNextType() === syncType;
}
