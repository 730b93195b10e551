import { lstatSync } from "node:fs";
import path from "node:path";

/** Returns the form that two names share if they differ only in letter case. */
export function foldCase(name: string): string {
  return name.toLowerCase().normalize();
}

/** Returns whether two paths below a directory differ only in letter case, and lead to one file, as they do on macOS. */
export function isCaseAlias(base: string, one: string, other: string): boolean {
  if (one === other || foldCase(one) !== foldCase(other)) return false;
  const [left, right] = [one, other].map((name) =>
    lstatSync(path.join(base, name), { bigint: true, throwIfNoEntry: false }),
  );
  return left !== undefined && left.ino === right?.ino && left.dev === right.dev;
}
