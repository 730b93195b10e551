import { closeSync, existsSync, openSync, readSync } from "node:fs";

// strace waits for every process that it traces, even for a daemon that outlives the command. Its log shows when the
// command itself has ended.

/** A command that has ended while some of its processes still run. */
export type Leftovers = {
  /** As in a shell, or the name of the signal that ended the command. */
  readonly status: number | string;
  /** The IDs of the remaining processes, as the tracer sees them. */
  readonly pids: readonly number[];
};

const chunkBytes = 2 ** 16;

/** Returns a function that reads the new lines of a log. Its result is undefined while the command runs. */
export function watchLeftovers(log: string): () => Leftovers | undefined {
  const running = new Set<number>();
  let command: number | undefined;
  let status: Leftovers["status"] | undefined;
  const readLines = createLineReader(log);
  const record = (line: string): void => {
    const [, id, code, signal] =
      /^(\d+) +(?:\+\+\+ (?:exited with (\d+)|killed by (\w+)))?/.exec(line) ?? [];
    if (id === undefined) return;
    const pid = Number(id);
    command ??= pid;
    const ended = code === undefined ? signal : Number(code);
    if (ended === undefined) running.add(pid);
    else running.delete(pid);
    if (pid === command) status ??= ended;
  };
  return () => {
    for (const line of readLines()) record(line);
    return status === undefined ? undefined : { status, pids: [...running] };
  };
}

function createLineReader(file: string): () => Iterable<string> {
  let position = 0;
  let partial = "";
  return function* () {
    if (!existsSync(file)) return;
    const chunk = Buffer.allocUnsafe(chunkBytes);
    const descriptor = openSync(file, "r");
    try {
      for (let size = chunkBytes; size === chunkBytes; position += size) {
        size = readSync(descriptor, chunk, 0, chunkBytes, position);
        const lines = (partial + chunk.toString("latin1", 0, size)).split("\n");
        partial = lines.pop() ?? "";
        yield* lines;
      }
    } finally {
      closeSync(descriptor);
    }
  };
}
