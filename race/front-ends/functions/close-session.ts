import type { CallConnection } from "../../scheduler/participant.ts";
import { toDisconnectStatement } from "../../sql/step-text.ts";
import type { WatchedConnection } from "./pool-client.ts";

/** The parts of a running call through which a session closes. */
type ClosingCall = {
  readonly runFirst: (request: () => Promise<void>) => Promise<void>;
  readonly defer: (request: () => Promise<void>) => void;
  /** Keeps the scheduler from taking a step of another branch of the call, whose order would depend on timing. */
  readonly whileBusy: <Result>(work: () => Promise<Result>) => Promise<Result>;
  readonly isEnded: () => boolean;
  readonly onDestroyed: () => void;
};

/**
 * Returns the functions that close a checked-out session. A disconnect takes a step only if it can unblock another call.
 * Destroying the client always takes one, as saved schedules expect.
 */
export function createClosers(
  connection: CallConnection,
  call: ClosingCall,
): Required<Pick<WatchedConnection, "disconnect" | "release">> {
  let closing: Promise<void> | undefined;
  let isClosed = false;
  let hasStepped = false;
  let isReusable = true;
  const takeStep = async () => {
    if (hasStepped) return;
    hasStepped = true;
    await simulateDisconnect(connection);
  };
  const close = async () => {
    isReusable = false;
    if (await call.whileBusy(connection.holdsLocks)) await takeStep();
    // Reusing the session keeps a loop with one client for each attempt within the server's connections.
    else isReusable = await call.whileBusy(connection.clear);
  };
  const releaseSlot = () => connection.release(!isReusable);
  return {
    disconnect: async () => {
      // A test may end a client when it cleans up.
      if (call.isEnded() || isClosed) return;
      closing ??= call.runFirst(close);
      await closing;
      isClosed = true;
    },
    release: (isDestroyed) => {
      if (isDestroyed) {
        isClosed = true;
        call.onDestroyed();
        call.defer(() =>
          (closing?.then(takeStep) ?? takeStep()).finally(() => connection.release(true)),
        );
      } else if (closing === undefined || isClosed) releaseSlot();
      else void closing.then(releaseSlot);
    },
  };
}

/** Rolls back and releases advisory locks, as the server would. */
async function simulateDisconnect(connection: CallConnection): Promise<void> {
  const text = toDisconnectStatement(connection.isInTransaction());
  await connection.query({ text });
}
