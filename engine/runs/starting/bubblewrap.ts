import { execFileSync } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { root } from "../../project.ts";

let works: boolean | undefined;

/** Tells whether this machine has `bwrap`, and lets it make a sandbox: some systems forbid that. */
export function hasBubblewrap(): boolean {
  works ??= tryIt();
  return works;
}

function tryIt(): boolean {
  try {
    execFileSync("bwrap", ["--ro-bind", "/", "/", "--unshare-all", "true"], { stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}

/**
 * Returns the arguments of `bwrap` that stand before a command: it sees the system read-only, the folders
 * that it may write, and tools that the search path names; neither the project, nor the home folder, nor a
 * network.
 */
export function sandbox(writable: readonly string[], directory: string) {
  const hidden = [os.homedir(), root].map(real).filter((folder) => folder !== "/");
  return [
    ["--ro-bind", "/", "/"],
    ["--dev", "/dev"],
    ["--proc", "/proc"],
    ["--tmpfs", "/tmp"],
    ...hidden.flatMap((folder) => [
      ["--tmpfs", folder],
      ...toolFolders(folder, hidden).map((tools) => ["--ro-bind", tools, tools]),
    ]),
    ...writable.map((folder) => ["--bind", folder, folder]),
    ["--chdir", directory],
    ["--unshare-all", "--die-with-parent", "--new-session"],
    ["--"],
  ].flat();
}

/** Returns the folders right below a hidden one that hold tools of the search path, such as `~/.pyenv`. */
function toolFolders(folder: string, hidden: readonly string[]): readonly string[] {
  const entries = (process.env["PATH"] ?? "").split(path.delimiter).filter(existsSync).map(real);
  const owned = entries.filter((entry) => closest(entry, hidden) === folder && entry !== folder);
  const first = owned.map((entry) => path.relative(folder, entry).split(path.sep)[0] ?? "");
  return [...new Set(first)].sort().map((name) => path.join(folder, name));
}

/** Returns the innermost of the folders that holds an entry. */
function closest(entry: string, folders: readonly string[]): string | undefined {
  return folders
    .filter((folder) => entry === folder || entry.startsWith(`${folder}${path.sep}`))
    .sort((left, right) => right.length - left.length)[0];
}

function real(folder: string): string {
  return existsSync(folder) ? realpathSync(folder) : folder;
}
