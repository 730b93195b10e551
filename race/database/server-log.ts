import { createInterface } from "node:readline";
import type { Readable } from "node:stream";

/** Server settings that keep the log short, and start each entry with the process id. */
export const logSettings = {
  log_line_prefix: "[%p] ",
  log_min_error_statement: "panic",
  log_error_verbosity: "terse",
  log_checkpoints: "off",
};

/** The socket directories of the servers whose logs are read. */
const directories = new Set<string>();

/** The log listeners, by server process id. */
const listeners = new Map<number, (message: string) => void>();

/** Passes the LOG entries of a server to the listeners of their processes. */
export function readLog(directory: string, log: Readable): void {
  directories.add(directory);
  createInterface({ input: log })
    .on("line", (line) => {
      const [, process, message = ""] =
        /^\[(\d+)\] LOG: +(.*?)(?: at character \d+)?$/.exec(line) ?? [];
      listeners.get(Number(process))?.(message);
    })
    .on("close", () => directories.delete(directory));
}

/** Returns whether this process reads a server's log. It does not if another process started the server. */
export function isLogAvailable(directory: string): boolean {
  return directories.has(directory);
}

/** Calls `listener` with each LOG entry of a server process. Returns a function that stops this. */
export function addLogListener(process: number, listener: (message: string) => void): () => void {
  listeners.set(process, listener);
  return () => void listeners.delete(process);
}

/** Returns the name of the lock in a message about a lock wait. */
export function parseAwaitedLock(message: string): string | undefined {
  return /^process \d+ still waiting for (.*) after /.exec(message)?.[1];
}
