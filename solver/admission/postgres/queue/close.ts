import { setTimeout } from "node:timers/promises";
import type { DatabaseConnection } from "../connection.ts";
import type { Submission } from "./submission.ts";

/** How often a closing admitter looks whether anyone still awaits its batch, in milliseconds. */
const checkIntervalMs = 250;

/**
 * How long a closing admitter waits for a batch that nobody awaits, in milliseconds. It then disconnects. It does not cancel
 * a commit that waits for a standby, because that would show data that is not replicated.
 */
const abandonedBatchMsMax = 5000;

/** Closes the connection once the queue has drained, or soon after the last submission has its outcome. */
export async function closeWhenSettled(
  connection: DatabaseConnection,
  drained: Promise<void>,
  unsettled: ReadonlySet<Submission>,
): Promise<void> {
  const isDrained = drained.then(() => true);
  while (unsettled.size > 0) if (await endsSoon(isDrained)) break;
  const isOver = Promise.race([isDrained, setTimeout(abandonedBatchMsMax, true, { ref: false })]);
  // Only aborted operations need the locks that the batch may wait for.
  while (!(await endsSoon(isOver))) await Promise.race([isOver, connection.cancelLockWait()]);
  await connection.close();
}

function endsSoon(hasEnded: Promise<boolean>): Promise<boolean> {
  return Promise.race([hasEnded, setTimeout(checkIntervalMs, false, { ref: false })]);
}
