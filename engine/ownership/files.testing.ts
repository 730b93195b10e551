import { globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect } from "vitest";

/** Writes files below a directory. Each character of a text is one byte. */
export function writeFiles(directory: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text, "latin1");
  }
}

/** Reads the regular files below a directory, sorted by path. Each byte is one character. */
export function readFiles(directory: string): Record<string, string> {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name));
  return Object.fromEntries(
    files.sort().map((file) => [path.relative(directory, file), readFileSync(file, "latin1")]),
  );
}

/**
 * Waits until the locks of a killed command are gone. Another process removes them after the command's exit, and a
 * recursive listing of the project throws if a directory disappears under it.
 */
export async function waitForLockRemoval(project: string): Promise<void> {
  const listLocks = () => globSync(".receipts/{lock,executing,recording}-*", { cwd: project });
  await expect.poll(listLocks).toEqual([]);
}
