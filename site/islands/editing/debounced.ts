/** How long a reader has to pause before what was typed is checked. */
const pauseMilliseconds = 50;

/**
 * Returns a function that runs `call` after a pause. Requests that arrive while it runs are merged into one
 * more call.
 */
export function debounced(call: () => Promise<void>): () => void {
  let clock: ReturnType<typeof setTimeout> | undefined;
  let isRunning = false;
  let isAsked = false;
  const run = async (): Promise<void> => {
    isAsked = isRunning;
    if (isRunning) return;
    isRunning = true;
    await call().catch(() => undefined);
    isRunning = false;
    if (isAsked) await run();
  };
  return () => {
    clearTimeout(clock);
    clock = setTimeout(() => void run(), pauseMilliseconds);
  };
}
