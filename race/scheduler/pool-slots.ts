/** Limits the connections of all participants together, as a pool does. */
export type PoolSlots = {
  readonly max: number;
  used: number;
  /** The callers that wait for a connection, oldest first. */
  readonly queue: (() => void)[];
  /** Whether a caller ever had to wait. Steps then depend on each other in ways that no lock shows. */
  wasFull: boolean;
};

/** Resolves when a connection is free. Calls `setRunning` when the caller starts and stops waiting. */
export async function acquireSlot(
  slots: PoolSlots,
  setRunning: (isRunning: boolean) => void,
): Promise<void> {
  if (slots.used < slots.max) {
    slots.used += 1;
    return;
  }
  slots.wasFull = true;
  setRunning(false);
  // `releaseSlot` hands its connection over directly, so `used` stays the same.
  await new Promise<void>((resolve) => {
    slots.queue.push(() => {
      setRunning(true);
      resolve();
    });
  });
}

export function releaseSlot(slots: PoolSlots): void {
  const next = slots.queue.shift();
  if (next === undefined) slots.used -= 1;
  else next();
}
