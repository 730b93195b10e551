import { execFileSync, spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";

export const root = path.resolve(import.meta.dirname, "../..");

/** A second checkout of the tracked files, which shares this checkout's installed packages. */
export type RepositoryCopy = {
  readonly directory: string;
  /** Runs a script from `scripts/` in the copy, without any CI environment variables. */
  run(script: string, ...args: readonly string[]): ScriptResult;
  remove(): void;
};

type ScriptResult = { readonly status: number | null; readonly output: string };

/** Our workspaces by package name. In the copy, these names link to the copy's directories. */
const workspaces: ReadonlyMap<string, string> = new Map(
  readPackageJson(".").workspaces.map((directory) => [readPackageJson(directory).name, directory]),
);

function readPackageJson(directory: string): {
  readonly name: string;
  readonly workspaces: string[];
} {
  return JSON.parse(readFileSync(path.join(root, directory, "package.json"), "utf8"));
}

/** The parent of this process's copies. */
let scratch: string | undefined;

/**
 * Copies the working tree's tracked files to a temporary directory called `name`, in place of an earlier copy with that
 * name. Node's compile cache is keyed by path, so scripts start sooner in a copy that reuses a name. `environment` is
 * added to a minimal environment, to simulate another machine.
 */
export function copyRepository(
  name: string,
  environment: Readonly<Record<string, string>> = {},
): RepositoryCopy {
  scratch ??= realpathSync(createTemporaryDirectory(path.join(os.tmpdir(), "receipts-copy-")));
  const directory = path.join(scratch, name);
  const remove = () => rmSync(directory, { recursive: true, force: true });
  remove();
  mkdirSync(directory);
  const options = { cwd: root, maxBuffer: 1 << 26 };
  const listArgs = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const files = execFileSync("git", listArgs, { ...options, encoding: "utf8" })
    .split("\0")
    .filter((file) => file !== "" && existsSync(path.join(root, file)));
  // This takes a quarter of the time of `cpSync`.
  const script = 'tar -c --null -T - -f - | tar -x -f - -C "$0"';
  execFileSync("bash", ["-o", "pipefail", "-c", script, directory], {
    ...options,
    input: files.join("\0"),
  });
  linkPackages(directory);
  return {
    directory,
    run(script, ...args) {
      const { status, stdout, stderr } = spawnSync(
        process.execPath,
        [path.join(directory, "scripts", script), ...args],
        {
          cwd: directory,
          encoding: "utf8",
          env: { ...getInheritedEnv(), ...environment },
        },
      );
      return { status, output: `${stdout}${stderr}` };
    },
    remove,
  };
}

/** Returns the environment variables that scripts in a copy inherit from this process. None of them affects a result. */
export function getInheritedEnv(): Readonly<Record<string, string>> {
  const { PATH = "", NODE_COMPILE_CACHE: cache } = process.env;
  return {
    PATH,
    NO_COLOR: "1",
    ASTRO_DISABLE_UPDATE_CHECK: "true",
    ...(cache === undefined ? {} : { NODE_COMPILE_CACHE: cache }),
  };
}

/** Reads every file below a directory, keyed by its relative path. */
export function readFileTree(directory: string): ReadonlyMap<string, string> {
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  const names = files.map((entry) =>
    path.relative(directory, path.join(entry.parentPath, entry.name)),
  );
  return new Map(
    names.sort().map((name) => [name, readFileSync(path.join(directory, name), "utf8")]),
  );
}

function linkPackages(directory: string): void {
  const packages = path.join(directory, "node_modules");
  mkdirSync(path.join(packages, "@receipts"), { recursive: true });
  for (const entry of readdirSync(path.join(root, "node_modules")).sort()) {
    // Astro stores a site's content in `.astro`, so copies that shared it would build each other's posts.
    if (entry === ".astro" || entry === "@receipts" || workspaces.has(entry)) continue;
    symlinkSync(path.join(root, "node_modules", entry), path.join(packages, entry));
  }
  for (const [name, workspace] of workspaces) {
    symlinkSync(path.join(directory, workspace), path.join(packages, name));
    const workspaceModules = path.join(root, workspace, "node_modules");
    symlinkSync(workspaceModules, path.join(directory, workspace, "node_modules"));
  }
}
