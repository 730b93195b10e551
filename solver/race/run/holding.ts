import { RaceProblem } from "../problem.ts";

/**
 * Server processes that are paused while they wait for a lock. When several become unblocked at once, the
 * scheduler resumes them one by one, so their order is deterministic.
 */
const held = new Set<number>();

/** Pauses a server process. */
export function hold(pid: number): void {
  if (held.has(pid)) return;
  if (held.size === 0) process.once("exit", resumeAll);
  signal(pid, "SIGSTOP");
  held.add(pid);
}

export function resume(pid: number): void {
  if (!held.delete(pid)) return;
  signal(pid, "SIGCONT");
  if (held.size === 0) process.off("exit", resumeAll);
}

/** Resumes all paused processes. Call it before exiting, since a paused process cannot shut down. */
export function resumeAll(): void {
  for (const pid of held) resume(pid);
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
