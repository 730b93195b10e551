import { RaceProblem } from "../common/problem.ts";

/**
 * Server processes that are paused while they wait for a lock. When several become unblocked at once, the
 * scheduler resumes them one by one, so their order is deterministic.
 */
const pausedPids = new Set<number>();

/** Pauses a server process. */
export function pauseProcess(pid: number): void {
  if (pausedPids.has(pid)) return;
  if (pausedPids.size === 0) process.once("exit", resumeAllProcesses);
  signal(pid, "SIGSTOP");
  pausedPids.add(pid);
}

export function resumeProcess(pid: number): void {
  if (!pausedPids.delete(pid)) return;
  signal(pid, "SIGCONT");
  if (pausedPids.size === 0) process.off("exit", resumeAllProcesses);
}

/** Resumes all paused processes. Call it before exiting, since a paused process cannot shut down. */
export function resumeAllProcesses(): void {
  for (const pid of pausedPids) resumeProcess(pid);
}

function signal(pid: number, name: "SIGSTOP" | "SIGCONT"): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    // A process that has exited needs no resuming.
    if (name === "SIGCONT") return;
    throw new RaceProblem(`Cannot pause the server's processes: ${error}.`);
  }
}
