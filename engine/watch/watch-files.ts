import { existsSync, type FSWatcher, watch } from "node:fs";
import path from "node:path";
import { inRoot } from "../project.ts";

/** Editors write a file in several steps, so events within this time count as one change. */
const debounceMs = 150;

/**
 * Calls `start`, and then `onChange` with the changed files, including those saved during `start`. The calls never
 * overlap. `listFiles` returns the project paths to watch, and is called again after each; a later failure keeps the old
 * list. Their directories are watched, because editors may replace a file. `isAlsoWatched` selects further files there.
 */
export async function watchFiles(
  listFiles: () => Promise<readonly string[]>,
  start: () => Promise<void>,
  onChange: (changed: ReadonlySet<string>) => Promise<void>,
  isAlsoWatched: (file: string) => boolean = () => false,
): Promise<void> {
  const watchers = new Map<string, FSWatcher>();
  const changed = new Set<string>();
  let files: ReadonlySet<string> = new Set(await listFiles());
  let timer: NodeJS.Timeout | undefined;
  let isBusy = false;

  const debounce = () => {
    clearTimeout(timer);
    timer = setTimeout(() => void flush(), debounceMs);
  };
  const flush = async () => {
    if (isBusy || changed.size === 0) return;
    const batch = new Set(changed);
    changed.clear();
    await runExclusively(() => onChange(batch));
  };
  const runExclusively = async (work: () => Promise<void>) => {
    isBusy = true;
    await work();
    files = new Set(await listFiles().catch(() => [...files]));
    watchDirectories();
    isBusy = false;
    if (changed.size > 0) debounce();
  };
  const watchDirectories = () => {
    for (const directory of new Set([...files].map((file) => path.posix.dirname(file)))) {
      if (watchers.has(directory) || !existsSync(inRoot(directory))) continue;
      const watcher = watch(inRoot(directory), (_, name) => {
        const file = path.posix.join(directory, name ?? "");
        if (!files.has(file) && !isAlsoWatched(file)) return;
        changed.add(file);
        debounce();
      });
      // If the directory disappears, the next change tries to watch it again.
      watcher.on("error", () => watchers.delete(directory));
      watchers.set(directory, watcher);
    }
  };
  watchDirectories();
  await runExclusively(start).catch((error: unknown) => {
    for (const watcher of watchers.values()) watcher.close();
    throw error;
  });
}
