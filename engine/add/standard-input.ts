import { fstatSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { CannotRunError } from "@receipts/command-line/context.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Observation } from "../runs/discovery/observe.ts";
import type { Executor } from "../runs/execution/executor.ts";

// A run gets no standard input, so data that the user sends to the command would be dropped. The data may instead be
// the list of a `while read` loop, so `add` reads a pipe only if the command may do so. CI systems and editors often
// pass a pipe that stays open and empty, so `add` cannot wait for its end.

export type StandardInput = {
  /** Starts to look for data, which consumes that of a pipe. */
  readonly watch: () => void;
  /** Throws `CannotRunError` if it is watching, and data has arrived. */
  readonly check: () => Promise<void>;
  /** Returns whether a watched pipe of a shell is still open, so that its data may only be late. */
  readonly isPending: () => boolean;
  readonly close: () => void;
};

export const pipeAdvice =
  "Make the redirection or the pipe part of the command: receipts add ID -- sh -c 'COMMAND < FILE'.";

/** Gives a command a pipe with one byte, and prints its exit code and that byte if it is still there. */
const probeScript = 'printf x | { "$@" > /dev/null; code=$?; read -r left; echo "$code $left"; }';

/** Returns this process's standard input if it may have data; undefined for a terminal, a device or an empty file. */
export function findStandardInput(): StandardInput | undefined {
  const stat = fstatSync(0);
  const isPipe = stat.isFIFO() || stat.isSocket();
  if (!isPipe && !(stat.isFile() && stat.size > 0)) return undefined;
  let hasData = false;
  let stream: NodeJS.ReadStream | undefined;
  return {
    watch() {
      hasData = !isPipe;
      stream = isPipe ? process.stdin : undefined;
      stream?.on("error", () => {});
      stream?.once("data", () => {
        hasData = true;
        stream?.destroy();
      });
    },
    async check() {
      // The second turn of the event loop follows a poll of the pipe.
      for (const _ of [1, 2]) await setTimeout(1);
      if (!hasData) return;
      throw new CannotRunError(
        `add: a run cannot read standard input. ${pipeAdvice} If the command needs no input, append < /dev/null.\nNothing was added.`,
      );
    },
    isPending: () => stat.isFIFO() && stream?.readableEnded === false,
    close: () => stream?.destroy(),
  };
}

/**
 * Returns false only if a traced command is known to ignore standard input. The trace has no reads, and some programs
 * read only a pipe or a file, so the command is executed once more with a pipe that has data.
 */
export async function mayReadStandardInput(
  run: Run,
  { accesses, copy, exitCode }: Observation,
  { executeInCopy }: Executor,
): Promise<boolean> {
  if (accesses === undefined || accesses.probedStandardInput) return true;
  const wrapper = ["/bin/sh", "-c", probeScript, "sh"];
  const { stdout } = await executeInCopy(copy, { ...run, exitCode: 0 }, { wrapper, asUser: false });
  return stdout.toString() !== `${exitCode} x\n`;
}
