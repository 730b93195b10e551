import { type FSWatcher, watch } from "node:fs";
import { dirname } from "node:path";
import { CannotRunError, type CommandContext } from "@receipts/command-line/context.ts";
import { describeFsError } from "@receipts/disk/fs-error.ts";

/** The delay before a rerun, in milliseconds, so that files saved together cause only one run. */
const debounceMs = 100;

/**
 * Runs `task` now and again after every change. A path that is a directory is watched itself; for a file, its parent
 * directory is watched. Never returns.
 */
export async function watchAndRun(
  paths: readonly string[],
  { files, error: printError }: Pick<CommandContext, "files" | "error">,
  task: () => Promise<unknown>,
): Promise<never> {
  let wake: () => void = () => undefined;
  const directories = new Set(
    paths.map((path) => (files.kind(path) === "folder" ? path : dirname(path))),
  );
  const watchers: FSWatcher[] = [];
  for (const directory of directories) {
    try {
      watchers.push(watch(directory, () => wake()));
    } catch (caught) {
      for (const watcher of watchers) watcher.close();
      throw new CannotRunError(`${directory}: cannot be watched: ${describeFsError(caught)}.`);
    }
  }
  for (;;) {
    const changed = new Promise<void>((resolve) => {
      wake = resolve;
    });
    try {
      await task();
    } catch (caught) {
      if (!(caught instanceof CannotRunError)) throw caught;
      printError(`${caught.message}\n`);
    }
    await changed;
    await new Promise((resolve) => setTimeout(resolve, debounceMs));
  }
}
