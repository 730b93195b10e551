import fs from "node:fs";
import path from "node:path";
import { listParents } from "../../paths/globs.ts";
import { inRoot } from "../../project.ts";
import { fixedSeconds } from "./fixed-settings.ts";
import type { ExecutionSettings } from "./settings.ts";

/** Sets the modification time of a file or directory in the copy of the project. */
export function setTime(copy: string, name: string, { times }: ExecutionSettings): void {
  const seconds = times === undefined ? fixedSeconds : getSeconds(name, times);
  fs.utimesSync(path.join(copy, name), seconds, seconds);
}

/** Sets the times of some directories and of those that contain some paths. Creating a file in one changes it again. */
export function setDirectoryTimes(
  copy: string,
  { directories, paths }: Readonly<Record<"directories" | "paths", readonly string[]>>,
  settings: ExecutionSettings,
): void {
  const all = new Set([...directories, ...[...directories, ...paths].flatMap(listParents)]);
  for (const name of all) setTime(copy, name, settings);
}

/** Reversed times are mirrored between this and the fixed time, so that they stay in a range that archives can store. */
const mirrorSeconds = 2 ** 31;

function getSeconds(name: string, times: "real" | "reversed"): number {
  // Another run's output may have no copy in the project.
  const stat = fs.existsSync(inRoot(name)) ? fs.statSync(inRoot(name)) : undefined;
  const real = stat === undefined ? fixedSeconds : stat.mtimeMs / 1000;
  return times === "real" ? real : fixedSeconds + Math.max(0, mirrorSeconds - real) / 2;
}
