/** A run's link to the requests that arrive while it is in progress. */
export type RunTicket = {
  /** Returns whether the inputs are still those with which the run started. */
  readonly isLatest: () => boolean;
  /** Reports that the worker has loaded. The run's time limit starts with the first call. */
  readonly onProgress: () => void;
};

/**
 * How long a run may delay a newer one. A shorter run finishes, because the replacement for a stopped worker has to
 * load and warm up again.
 */
const outdatedRunMillisecondsMax = 2000;

/**
 * Returns a function that requests a run, and resolves when the latest request has been served. Only one run is in
 * progress at a time, and the requests that arrive meanwhile are merged into one. `stop` must make the run settle.
 */
export function createLatestRunner(
  run: (ticket: RunTicket) => Promise<void>,
  stop: () => void,
): () => Promise<void> {
  let running: Promise<void> | undefined;
  let isPending = false;
  let isOverdue = false;
  const stopIfOutdated = (): void => {
    if (isPending && isOverdue) stop();
  };
  const runOnce = async (): Promise<void> => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const onProgress = (): void => {
      timer ??= setTimeout(() => {
        isOverdue = true;
        stopIfOutdated();
      }, outdatedRunMillisecondsMax);
    };
    isPending = false;
    try {
      await run({ isLatest: () => !isPending, onProgress });
    } finally {
      clearTimeout(timer);
      isOverdue = false;
    }
  };
  const runAll = async (): Promise<void> => {
    try {
      while (isPending) await runOnce();
    } finally {
      running = undefined;
    }
  };
  return () => {
    isPending = true;
    stopIfOutdated();
    running ??= runAll();
    return running;
  };
}
