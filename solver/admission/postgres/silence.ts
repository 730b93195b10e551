import type { Socket } from "node:net";
import { setTimeout } from "node:timers/promises";
import { QueryFailure } from "./session.ts";

/** The most checks in a row that the server may refuse before the connection is given up. The batch is then retried. */
const refusedChecksMax = 4;

export type SilenceSettings = {
  /** How long a socket may be silent before each check, in milliseconds. */
  readonly silenceMs: number;
  /** How long to wait for data that is already on its way, in milliseconds. */
  readonly transitMs: number;
  /** Asks the server, through another connection, whether it is still working on the request. */
  readonly isServerWorking: (isAwaited: () => boolean) => Promise<boolean>;
};

/** Passes on the reply to a request, and has the socket watched until then. */
export type ReplyWatcher = <Reply>(reply: Promise<Reply>) => Promise<Reply>;

/**
 * Destroys a socket that stays silent although a reply is due and the server is not working on it. The request then
 * fails as after any lost connection, so a wrong guess costs a retry and cannot change a verdict.
 */
export function watchForSilence(socket: Socket, settings: SilenceSettings): ReplyWatcher {
  let pendingCount = 0;
  let isChecking = false;
  const checkWhileSilent = async (): Promise<void> => {
    const { bytesRead } = socket;
    const isSilent = () => pendingCount > 0 && socket.bytesRead === bytesRead && !socket.destroyed;
    let refusedCount = 0;
    while (isSilent()) {
      const answer = await askServer(settings, isSilent);
      refusedCount = answer === "refused" ? refusedCount + 1 : 0;
      const isLost = answer === "lost" || refusedCount === refusedChecksMax;
      await setTimeout(isLost ? settings.transitMs : settings.silenceMs, undefined, { ref: false });
      if (isLost && isSilent()) socket.destroy(new Error("the server has stopped answering"));
    }
  };
  // Unlike a timer for each request, the socket's timeout does not expire during a slow upload or download.
  socket.setTimeout(settings.silenceMs).on("timeout", async () => {
    if (isChecking) return;
    isChecking = true;
    await checkWhileSilent();
    isChecking = false;
    // The socket may have fallen silent again during the check.
    if (pendingCount > 0) socket.setTimeout(settings.silenceMs);
  });
  return async (reply) => {
    pendingCount += 1;
    try {
      return await reply;
    } finally {
      pendingCount -= 1;
    }
  };
}

async function askServer({ isServerWorking }: SilenceSettings, isAwaited: () => boolean) {
  try {
    return (await isServerWorking(isAwaited)) ? "working" : "lost";
  } catch (error) {
    const sqlState = error instanceof QueryFailure ? error.sqlState : undefined;
    // Too many connections: the server is up, and this connection could not be replaced.
    if (sqlState === "53300") return "working";
    return sqlState === undefined ? "lost" : "refused";
  }
}
