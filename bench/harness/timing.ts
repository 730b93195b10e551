import { execFileSync } from "node:child_process";

/** Some kernels count a thread's CPU time in ticks of several milliseconds, so a shorter reading is unreliable. */
const minCpuTimeMs = 40;

/**
 * Returns the CPU time that this thread spends on the task, in milliseconds. A very short task is measured in
 * wall-clock time instead.
 */
export function measureThreadTime(task: () => unknown): number {
  const start = performance.now();
  const startUsage = process.threadCpuUsage();
  task();
  const { user, system } = process.threadCpuUsage(startUsage);
  const cpuMs = (user + system) / 1000;
  return cpuMs < minCpuTimeMs ? performance.now() - start : cpuMs;
}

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

/** Thread CPU time advances in ticks of several milliseconds, so a shorter task is repeated to fill this duration. */
const minTrialMs = 60;

/**
 * Measures the thread CPU time of each task once per round, rotating their order. Returns one list per task, with the
 * milliseconds for one run in each round. Each task first runs twice to warm up the JIT compiler.
 */
export function timeAlternating(
  tasks: readonly (() => unknown)[],
  rounds: number,
): readonly (readonly number[])[] {
  const repeats = tasks.map((run) => {
    run();
    return Math.max(1, Math.ceil(minTrialMs / Math.max(measureThreadTime(run), 0.01)));
  });
  const timings = tasks.map((): number[] => []);
  for (const index of rotateTasks(tasks.length, rounds)) {
    const [run, count = 1] = [tasks[index], repeats[index]];
    const time = measureThreadTime(() => {
      for (let remaining = count; remaining > 0; remaining -= 1) run?.();
    });
    timings[index]?.push(time / count);
  }
  return timings;
}

/** Measures the wall-clock time of each task once per round, without a warm-up. Use it for work in other processes. */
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
