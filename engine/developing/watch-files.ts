import { existsSync, type FSWatcher, watch } from "node:fs";
import path from "node:path";
import { inRoot } from "../project.ts";

/** Editors write a file in several steps; what comes within this time counts as one change. */
const settleMilliseconds = 150;

/**
 * Calls `onChange` with the files that changed, never concurrently. `wanted` lists the files to watch,
 * from the project's root, and is called again after each change. Watches their folders, because
 * editors may replace a file. Rejects if the first call of `wanted` does; a later failure keeps the old
 * list. `isAlsoWanted` selects further files in the same folders.
 */
export async function watchFiles(
  wanted: () => Promise<readonly string[]>,
  onChange: (changed: ReadonlySet<string>) => Promise<void>,
  isAlsoWanted: (file: string) => boolean = () => false,
): Promise<void> {
  const watchers = new Map<string, FSWatcher>();
  const changed = new Set<string>();
  let files: ReadonlySet<string> = new Set(await wanted());
  let timer: NodeJS.Timeout | undefined;
  let busy = false;

  const settle = () => {
    clearTimeout(timer);
    timer = setTimeout(() => void work(), settleMilliseconds);
  };
  const work = async () => {
    if (busy || changed.size === 0) return;
    busy = true;
    const taken = new Set(changed);
    changed.clear();
    await onChange(taken);
    files = new Set(await wanted().catch(() => [...files]));
    follow();
    busy = false;
    if (changed.size > 0) settle();
  };
  const follow = () => {
    for (const folder of new Set([...files].map((file) => path.posix.dirname(file)))) {
      if (watchers.has(folder) || !existsSync(inRoot(folder))) continue;
      const watcher = watch(inRoot(folder), (_, name) => {
        const file = path.posix.join(folder, name ?? "");
        if (!files.has(file) && !isAlsoWanted(file)) return;
        changed.add(file);
        settle();
      });
      // If the folder disappears, the next change tries to watch it again.
      watcher.on("error", () => watchers.delete(folder));
      watchers.set(folder, watcher);
    }
  };
  follow();
}
