import { execFileSync, spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";

export const root = path.resolve(import.meta.dirname, "../..");

/** A second checkout of what git tracks, with the installed packages of this one. */
export type Copy = {
  readonly folder: string;
  /** Runs one of `scripts/` there. Nothing of a CI's environment is passed on. */
  run(script: string, ...args: readonly string[]): Ended;
  remove(): void;
};

type Ended = { readonly status: number | null; readonly output: string };

/** Our own workspaces, by name: in the copy these names lead to the copy's folders. */
const workspaces: ReadonlyMap<string, string> = new Map(
  packageIn(".").workspaces.map((folder) => [packageIn(folder).name, folder]),
);

function packageIn(folder: string): { readonly name: string; readonly workspaces: string[] } {
  return JSON.parse(readFileSync(path.join(root, folder, "package.json"), "utf8"));
}

/**
 * Copies the working tree's tracked files to a temporary folder called `name`. `environment` is put on
 * top of a bare one, to stand for another machine.
 */
export function copyOfRepository(
  name: string,
  environment: Readonly<Record<string, string>> = {},
): Copy {
  const scratch = realpathSync(mkdtempSync(path.join(os.tmpdir(), "receipts-copy-")));
  const folder = path.join(scratch, name);
  const listed = execFileSync(
    "git",
    ["ls-files", "-z", "--cached", "--others", "--exclude-standard"],
    {
      cwd: root,
      encoding: "utf8",
      maxBuffer: 1 << 26,
    },
  );
  for (const file of listed.split("\0").filter((each) => existsSync(path.join(root, each)))) {
    if (file !== "") cpSync(path.join(root, file), path.join(folder, file));
  }
  linkPackages(folder);
  return {
    folder,
    run(script, ...args) {
      const { status, stdout, stderr } = spawnSync(
        process.execPath,
        [path.join(folder, "scripts", script), ...args],
        {
          cwd: folder,
          encoding: "utf8",
          env: { ...passedOn(), ...environment },
        },
      );
      return { status, output: `${stdout}${stderr}` };
    },
    remove() {
      rmSync(scratch, { recursive: true, force: true });
    },
  };
}

/** Returns the variables that a copy inherits: none of them changes a result. */
export function passedOn(): Readonly<Record<string, string>> {
  const { PATH = "", GOGC = "100", NODE_COMPILE_CACHE: cache } = process.env;
  return {
    PATH,
    GOGC,
    NO_COLOR: "1",
    ASTRO_DISABLE_UPDATE_CHECK: "true",
    ...(cache === undefined ? {} : { NODE_COMPILE_CACHE: cache }),
  };
}

/** Reads every file below a folder, by its relative path. */
export function filesBelow(folder: string): ReadonlyMap<string, string> {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  const names = files.map((entry) =>
    path.relative(folder, path.join(entry.parentPath, entry.name)),
  );
  return new Map(names.sort().map((name) => [name, readFileSync(path.join(folder, name), "utf8")]));
}

function linkPackages(folder: string): void {
  const packages = path.join(folder, "node_modules");
  mkdirSync(path.join(packages, "@receipts"), { recursive: true });
  for (const entry of readdirSync(path.join(root, "node_modules")).sort()) {
    if (entry === "@receipts" || workspaces.has(entry)) continue;
    symlinkSync(path.join(root, "node_modules", entry), path.join(packages, entry));
  }
  for (const [name, workspace] of workspaces) {
    symlinkSync(path.join(folder, workspace), path.join(packages, name));
    const own = path.join(root, workspace, "node_modules");
    symlinkSync(own, path.join(folder, workspace, "node_modules"));
  }
}
