/** How long the reader must stop typing before the text is checked. */
const pauseMilliseconds = 50;

/**
 * Returns a function that runs `call` after a pause. Requests that arrive while it runs are merged into one
 * more call.
 */
export function debounce(call: () => Promise<void>): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isRunning = false;
  let isPending = false;
  const run = async (): Promise<void> => {
    isPending = isRunning;
    if (isRunning) return;
    isRunning = true;
    await call().catch(() => undefined);
    isRunning = false;
    if (isPending) await run();
  };
  return () => {
    clearTimeout(timer);
    timer = setTimeout(() => void run(), pauseMilliseconds);
  };
}
