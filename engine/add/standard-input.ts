import { fstatSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { CannotRunError } from "@receipts/command-line/context.ts";

// A run gets no standard input, so data that the user sends to `add` would be dropped. CI systems and editors often
// pass a pipe that stays open and empty, so `add` cannot wait for its end.

export type StandardInput = {
  /** Throws `CannotRunError` if data has arrived. */
  readonly check: () => Promise<void>;
  /** Returns whether a shell's pipe is still open, so that its data may only be late. */
  readonly isPending: () => boolean;
  readonly close: () => void;
};

export const pipeAdvice =
  "Make the redirection or the pipe part of the command: receipts add ID -- sh -c 'COMMAND < FILE'.";

/** Starts to watch this process's standard input. A terminal is left alone. */
export function watchStandardInput(): StandardInput {
  const stat = fstatSync(0);
  let hasData = stat.isFile() && stat.size > 0;
  const stream = stat.isFIFO() || stat.isSocket() ? process.stdin : undefined;
  stream?.on("error", () => {});
  stream?.once("data", () => {
    hasData = true;
    stream.destroy();
  });
  return {
    async check() {
      // The second turn of the event loop follows a poll of the pipe.
      for (const _ of [1, 2]) await setTimeout(1);
      if (!hasData) return;
      throw new CannotRunError(
        `add: a run cannot record standard input. ${pipeAdvice} If the command needs no input, append < /dev/null.\nNothing was added.`,
      );
    },
    isPending: () => stat.isFIFO() && stream?.readableEnded === false,
    close: () => stream?.destroy(),
  };
}
