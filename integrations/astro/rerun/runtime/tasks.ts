type Task = { readonly at: number; readonly action: () => void };

export type Schedule = (
  action: (...values: unknown[]) => void,
  delayMs?: number,
  ...values: unknown[]
) => Task;

/** Returns a task queue with a simulated clock, so that the order of timers does not depend on the machine. */
export function createTasks() {
  const wait = setTimeout.bind(globalThis);
  // The first wait lets the script's promises settle. During the second, the engine reports the rejected ones.
  const settle = () => new Promise((resume) => wait(() => wait(resume)));
  let queue: Task[] = [];
  let now = 0;
  const schedule: Schedule = (action, delayMs, ...values) => {
    const task = { at: now + Math.max(1, Number(delayMs) || 1), action: () => action(...values) };
    queue.splice(queue.findLastIndex(({ at }) => at <= task.at) + 1, 0, task);
    return task;
  };
  return {
    schedule,
    cancel(task: unknown): void {
      queue = queue.filter((each) => each !== task);
    },
    async runAll(): Promise<void> {
      await settle();
      for (let task = queue.shift(); task !== undefined; task = queue.shift()) {
        now = task.at;
        task.action();
        await settle();
      }
    },
  };
}
