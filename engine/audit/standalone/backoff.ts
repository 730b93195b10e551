/** No single pause after HTTP 429 is longer, whatever `Retry-After` asks for. */
const backoffSecondsMax = 60;
/** After pauses of this total without another answer than HTTP 429, the audit stops waiting, and reports the unread files. */
const refusedSecondsMax = 120;

/** The pauses that all requests to one host share. */
export type Backoff = {
  /** Resolves when no pause is in progress. */
  wait: () => Promise<void>;
  /** Starts a pause after HTTP 429, or joins the current one. Returns false once the host has refused for too long. */
  pause: (requestedSeconds: number) => boolean;
  /** Records another answer than HTTP 429, so that the next pause is short again. */
  reset: () => void;
};

/** Creates a backoff that pauses for 1, 2, 4, 8, 16, 32 and 60 seconds. `onPause` announces each pause. */
export function createBackoff(onPause: (seconds: number) => void, stopped?: AbortSignal): Backoff {
  let current: Promise<void> | undefined;
  let refusedSeconds = 0;
  let hasGivenUp = false;
  return {
    wait: async () => current,
    pause(requestedSeconds) {
      if (current !== undefined) return true;
      hasGivenUp ||= refusedSeconds >= refusedSecondsMax;
      if (hasGivenUp) return false;
      const doubled = refusedSeconds + 1;
      const seconds = Math.min(Math.max(doubled, Math.ceil(requestedSeconds)), backoffSecondsMax);
      refusedSeconds += seconds;
      onPause(seconds);
      current = sleep(seconds, stopped).then(() => {
        current = undefined;
      });
      return true;
    },
    reset() {
      refusedSeconds = 0;
    },
  };
}

/** Announces a pause on standard error, if there is one. */
export function printPause(seconds: number): void {
  globalThis.process?.stderr?.write(`The host limits requests (HTTP 429). Waiting ${seconds} s\n`);
}

/** Resolves after a time, or as soon as the audit is stopped. */
export function sleep(seconds: number, stopped: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve) => {
    const finish = () => {
      clearTimeout(timer);
      stopped?.removeEventListener("abort", finish);
      resolve();
    };
    const timer = setTimeout(finish, stopped?.aborted ? 0 : seconds * 1000);
    stopped?.addEventListener("abort", finish);
  });
}
