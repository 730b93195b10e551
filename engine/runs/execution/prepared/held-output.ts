import type { ChildProcess } from "node:child_process";

/** A waiting process can have printed this much. The cells of a notebook that prints more wait for the save. */
export const heldBytesMax = 2 ** 24;

/** Keeps each output stream of a process until it gets a `data` listener, even if the process exits before that. */
export function holdOutput({ stdout, stderr }: ChildProcess): void {
  for (const stream of [stdout, stderr]) {
    // When a process exits, Node discards the data of a stream that has no `readable` listener.
    const hold = () => {};
    stream?.on("readable", hold);
    stream?.on("newListener", (event) => event === "data" && stream.off("readable", hold));
    // A stream buffers as much as was last asked of it.
    stream?.read(heldBytesMax);
  }
}
