import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { onTestFinished } from "vitest";

export function fixturePath(name: string): string {
  return path.join(import.meta.dirname, "fixtures", name);
}

/** Lists the releases that stored a file or directory of this name, oldest first. */
export function listReleasesWith(name: string): readonly string[] {
  const releases = readdirSync(fixturePath("."))
    .filter((release) => existsSync(fixturePath(`${release}/${name}`)))
    .sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  if (releases.length === 0) throw new Error(`no release has the fixture ${name}`);
  return releases;
}

export function fixtureText(name: string): string {
  return readFileSync(fixturePath(name), "utf8");
}

export function fixtureLines(name: string): readonly string[] {
  return fixtureText(name).trimEnd().split("\n");
}

/** Reads a pg_dump without its \restrict lines, which psql versions from before August 2025 do not support. */
export function fixtureDump(name: string): string {
  return fixtureText(name).replace(/^\\(un)?restrict .*$/gm, "");
}

/** Creates an empty directory, which is removed when the running test ends. */
export function scratchDirectory(): string {
  const directory = realpathSync(mkdtempSync(path.join(tmpdir(), "release-")));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** Copies a fixture directory for the running test, which may change the copy. */
export function copyOfFixture(name: string): string {
  const directory = scratchDirectory();
  cpSync(fixturePath(name), directory, { recursive: true });
  return directory;
}

/** Reads every file below a directory, by relative path. */
export function readTree(directory: string): Readonly<Record<string, string>> {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name));
  return Object.fromEntries(
    files.map((file) => [path.relative(directory, file), readFileSync(file, "utf8")]),
  );
}
