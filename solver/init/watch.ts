import { type FSWatcher, watch } from "node:fs";
import { dirname } from "node:path";
import { CannotRun, type World } from "@receipts/command-line/world.ts";
import { whyNot } from "@receipts/disk/why.ts";

/** Milliseconds to wait, so that files saved together cause one run. */
const debounceMs = 100;

/** Runs `work` now and after every change in these folders or beside these files. Never returns. */
export async function watching(
  paths: readonly string[],
  { files, error }: Pick<World, "files" | "error">,
  work: () => Promise<unknown>,
): Promise<never> {
  let wake: () => void = () => undefined;
  const folders = new Set(
    paths.map((path) => (files.kind(path) === "folder" ? path : dirname(path))),
  );
  const watchers: FSWatcher[] = [];
  for (const folder of folders) {
    try {
      watchers.push(watch(folder, () => wake()));
    } catch (fault) {
      for (const each of watchers) each.close();
      throw new CannotRun(`${folder}: cannot be watched: ${whyNot(fault)}.`);
    }
  }
  for (;;) {
    const changed = new Promise<void>((resolve) => {
      wake = resolve;
    });
    try {
      await work();
    } catch (fault) {
      if (!(fault instanceof CannotRun)) throw fault;
      error(`${fault.message}\n`);
    }
    await changed;
    await new Promise((resolve) => setTimeout(resolve, debounceMs));
  }
}
