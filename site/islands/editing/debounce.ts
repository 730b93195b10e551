/** How long the reader must stop typing before the text is checked. */
const debounceMilliseconds = 50;

/**
 * Returns a debounced version of `callback`. Requests that arrive while the callback is running are merged into one
 * further call.
 */
export function debounce(
  callback: () => Promise<void>,
  milliseconds = debounceMilliseconds,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isRunning = false;
  let isPending = false;
  const run = async (): Promise<void> => {
    isPending = isRunning;
    if (isRunning) return;
    isRunning = true;
    await callback().catch(() => undefined);
    isRunning = false;
    if (isPending) await run();
  };
  return () => {
    clearTimeout(timer);
    timer = setTimeout(() => void run(), milliseconds);
  };
}
