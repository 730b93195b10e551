import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";

/** Returns the path of the REPL's history file, in the user's XDG state directory. */
export function getHistoryPath(): string {
  const directory = process.env["XDG_STATE_HOME"] ?? path.join(homedir(), ".local", "state");
  return path.join(directory, "yichus", "history");
}

export function readHistory(file: string): string[] {
  try {
    return readFileSync(file, "utf8")
      .split("\n")
      .filter((line) => line !== "");
  } catch {
    // The file is missing or unreadable. The session works without it.
    return [];
  }
}

export function writeHistory(file: string, history: readonly string[]): void {
  try {
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, `${history.join("\n")}\n`);
  } catch {
    // If the home directory is not writable, the history is not saved.
  }
}
