import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";

/** Returns the path of the REPL's history, in the user's XDG state folder. */
export function historyFile(): string {
  const folder = process.env["XDG_STATE_HOME"] ?? path.join(homedir(), ".local", "state");
  return path.join(folder, "yichus", "history");
}

export function readHistory(file: string): string[] {
  try {
    return readFileSync(file, "utf8")
      .split("\n")
      .filter((line) => line !== "");
  } catch {
    // There is none yet, or it may not be read: the session works without it.
    return [];
  }
}

export function writeHistory(file: string, history: readonly string[]): void {
  try {
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, `${history.join("\n")}\n`);
  } catch {
    // A home that cannot be written keeps no history.
  }
}
