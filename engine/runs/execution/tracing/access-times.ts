import fs from "node:fs";
import path from "node:path";
import type { Access } from "./parse-trace.ts";

// Finds the files that a command reads without a tracer. Linux (`relatime`) and APFS update an access time that is
// before the modification time. They show neither a `stat` nor a search for a missing file.

/** The paths that a command used, by their name in the project. */
export type PathUses = ReadonlyMap<string, Access>;

/** Some file systems store times in steps of two seconds. */
const leadSeconds = 2;

/** git compares the files in its index by reading them, and a search of the whole project reads the index too. */
const gitIndexes = [".git/index", "../.git/index"];

/** Returns whether reading a file in a private copy updates its access time. It does not on a `noatime` mount. */
export function recordsAccessTimes(copy: string): boolean {
  const name = "../access-time-probe";
  fs.writeFileSync(path.join(copy, name), name);
  const findUses = watchAccessTimes(copy, [name]);
  fs.readFileSync(path.join(copy, name));
  return findUses()?.has(name) ?? false;
}

/**
 * Sets back the access times of some paths in a private copy, without following links. Returns a function that finds
 * those that were used since, or undefined if the times say nothing about the command's inputs.
 */
export function watchAccessTimes(
  copy: string,
  names: readonly string[],
): () => PathUses | undefined {
  const before = new Map<string, fs.Stats>();
  for (const name of [...names, ...gitIndexes]) {
    const file = path.join(copy, name);
    const stats = readStats(file);
    if (stats === undefined) continue;
    const seconds = stats.mtimeMs / 1000;
    fs.lutimesSync(file, Math.max(0, seconds - leadSeconds), seconds);
    before.set(name, fs.lstatSync(file));
  }
  return () => {
    const uses = new Map<string, Access>();
    for (const [name, stats] of before) {
      const use = getUse(stats, readStats(path.join(copy, name)));
      if (use !== undefined) uses.set(name, { uses: new Set([use]), first: use, openedAt: 0 });
    }
    return gitIndexes.some((name) => uses.has(name)) ? undefined : uses;
  };
}

/** A path that was deleted or replaced may have been read first. */
function getUse(before: fs.Stats, after: fs.Stats | undefined) {
  if (after?.ino !== before.ino) return "probe";
  if (after.atimeMs === before.atimeMs) return undefined;
  return after.isDirectory() ? "list" : "read";
}

function readStats(file: string): fs.Stats | undefined {
  try {
    return fs.lstatSync(file);
  } catch {
    return undefined;
  }
}
