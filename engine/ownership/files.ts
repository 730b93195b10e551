import { lstatSync, readdirSync, readFileSync, rmdirSync, unlinkSync } from "node:fs";
import path from "node:path";
import { replaceFiles } from "@receipts/disk/write.ts";

// File operations below a base directory. The base may be a symbolic link; no link below it is followed.

/** What is at a path. `blocked` names the link, file or directory that is in the way. */
export type PathState =
  | { readonly kind: "nothing" | "file" }
  | { readonly kind: "blocked"; readonly by: string; readonly isLink: boolean };

/** Returns whether a path is relative, has forward slashes and cannot leave its base directory. */
export function isInside(name: string): boolean {
  return !/\0|\\|(?:^|\/)\.{0,2}(?:\/|$)/.test(name);
}

export function inspectPath(base: string, name: string): PathState {
  const parts = name.split("/");
  for (let count = 1; count <= parts.length; count += 1) {
    const by = parts.slice(0, count).join("/");
    const stat = lstatSync(path.join(base, by), { throwIfNoEntry: false });
    if (stat === undefined) return { kind: "nothing" };
    const isExpected = count === parts.length ? stat.isFile() : stat.isDirectory();
    if (!isExpected) return { kind: "blocked", by, isLink: stat.isSymbolicLink() };
  }
  return { kind: "file" };
}

/** Returns the bytes of a regular file, or undefined if there is none inside the base directory. */
export function readInside(base: string, name: string): Buffer | undefined {
  if (!isInside(name) || inspectPath(base, name).kind !== "file") return undefined;
  return readFileSync(path.join(base, name));
}

/** Writes a file atomically. Other hard links to a replaced file keep their content. */
export function replaceFile(base: string, name: string, bytes: Uint8Array | string): void {
  replaceFiles(base, [[name, bytes]]);
}

/** Deletes a file, and then its parent directories below the base if that leaves them empty. */
export function deleteFile(base: string, name: string): void {
  unlinkSync(path.join(base, name));
  for (let parent = path.dirname(name); parent !== "."; parent = path.dirname(parent)) {
    if (readdirSync(path.join(base, parent)).length > 0) return;
    rmdirSync(path.join(base, parent));
  }
}
