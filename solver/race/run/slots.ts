/** Limits the connections of all sides together, as a pool does. */
export type Slots = {
  readonly max: number;
  used: number;
  /** The callers that wait for a connection, oldest first. */
  readonly queue: (() => void)[];
  /** Whether a caller ever had to wait. Turns then depend on each other in ways that no lock shows. */
  wasFull: boolean;
};

export function makeSlots(max: number): Slots {
  return { max, used: 0, queue: [], wasFull: false };
}

/** Resolves when a connection is free. Calls `setAtWork` when the caller starts and stops waiting. */
export async function takeSlot(
  slots: Slots,
  setAtWork: (isAtWork: boolean) => void,
): Promise<void> {
  if (slots.used < slots.max) {
    slots.used += 1;
    return;
  }
  slots.wasFull = true;
  setAtWork(false);
  // `giveSlot` hands its connection over directly, so `used` stays the same.
  await new Promise<void>((resolve) => {
    slots.queue.push(() => {
      setAtWork(true);
      resolve();
    });
  });
}

export function giveSlot(slots: Slots): void {
  const next = slots.queue.shift();
  if (next === undefined) slots.used -= 1;
  else next();
}
