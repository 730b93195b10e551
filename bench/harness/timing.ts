import { execFileSync } from "node:child_process";

/** Returns the wall-clock time of the task, in milliseconds. */
export async function measureWallTime(task: () => unknown): Promise<number> {
  const start = performance.now();
  await task();
  return performance.now() - start;
}

/**
 * Returns the user and system CPU time of a command and its children, in milliseconds. It uses bash's `time`, because
 * Node cannot measure this itself.
 */
export function measureCommandCpuTime(command: readonly string[], cwd: string): number {
  const script = 'TIMEFORMAT="%3U %3S"; { time "$@" >/dev/null 2>&3; } 3>&2 2>&1';
  const output = execFileSync("bash", ["-c", script, "bash", ...command], {
    cwd,
    encoding: "utf8",
  });
  // Each time is printed in seconds with three decimals, so removing the decimal separator gives milliseconds in any
  // locale.
  return output.split(" ").reduce((sum, time) => sum + Number(time.replace(/\D/g, "")), 0);
}

/** Measures the wall-clock time of each task once per round, without a warm-up. */
export async function timeAlternatingWallClock(
  tasks: readonly (() => unknown)[],
  rounds: number,
): Promise<readonly (readonly number[])[]> {
  const timings = tasks.map((): number[] => []);
  for (const index of rotateTasks(tasks.length, rounds)) {
    timings[index]?.push(await measureWallTime(() => tasks[index]?.()));
  }
  return timings;
}

function* rotateTasks(taskCount: number, rounds: number): Generator<number> {
  for (let round = 0; round < rounds; round += 1) {
    for (let offset = 0; offset < taskCount; offset += 1) yield (round + offset) % taskCount;
  }
}
