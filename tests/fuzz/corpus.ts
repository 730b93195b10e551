import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";

const root = path.resolve(import.meta.dirname, "../..");

/** Reads a checked-in file, by its path relative to the repository root. */
export function readRepositoryFile(name: string): string {
  return readFileSync(path.join(root, name), "utf8");
}

/** Reads the checked-in files below a directory whose names end with `suffix`, sorted by path. */
export function readRepositoryFiles(directory: string, suffix: string): readonly string[] {
  return readdirSync(path.join(root, directory), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(suffix))
    .sort()
    .map((name) => readRepositoryFile(path.join(directory, name)));
}
