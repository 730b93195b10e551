import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { beforeAll, expect } from "vitest";
import { scratchDirectory } from "./fixture-files.ts";
import {
  createTemporaryDirectory,
  getPackage,
  type PackageName,
  type ProgramName,
} from "./support.ts";

/** The exit code and output of a process that has ended. */
export type Ended = {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
};

/** Gives access to the packages that `installedPackages` has unpacked. */
export type Installed = {
  /** Returns the directory of an installed package. */
  readonly directoryOf: (name: PackageName) => string;
  /** Runs the command of an installed package. */
  readonly run: (
    name: ProgramName,
    args: readonly string[],
    cwd?: string,
    extraEnv?: NodeJS.ProcessEnv,
  ) => Ended;
};

/** The projects of this process, by the names of their packages. Test files share them, so no test may write there. */
const projects = new Map<string, Promise<string>>();

/** Registers a hook that packs the current sources and unpacks them into an empty project. */
export function installedPackages(...names: readonly PackageName[]): Installed {
  let project = "";
  const directoryOf = (name: PackageName) => path.join(project, "node_modules", name);
  beforeAll(async () => {
    const pendingProject = projects.get(names.join()) ?? createProject(names);
    projects.set(names.join(), pendingProject);
    project = await pendingProject;
  });
  return {
    directoryOf,
    run: (name, args, cwd = project, extraEnv = {}) => {
      const manifest = readFileSync(path.join(directoryOf(name), "package.json"), "utf8");
      return runNode(
        [path.join(directoryOf(name), JSON.parse(manifest).bin[name]), ...args],
        cwd,
        extraEnv,
      );
    },
  };
}

/** Extracts an npm package archive into a directory. */
export function unpackPackage(archive: Uint8Array, directory: string): void {
  mkdirSync(directory, { recursive: true });
  execFileSync("tar", ["-xzf", "-", "--strip-components=1", "-C", directory], { input: archive });
}

/** Runs Node without the CI variables, as on a user's machine, because the programs behave differently in CI. */
export function runNode(
  args: readonly string[],
  cwd: string,
  extraEnv: NodeJS.ProcessEnv = {},
): Ended {
  const { CI: _ci, GITHUB_ACTIONS: _actions, ...env } = process.env;
  const options = { cwd, env: { ...env, ...extraEnv }, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  return { status, stdout, stderr };
}

export function expectSuccess({ status, stdout, stderr }: Ended): void {
  expect(status, stdout + stderr).toBe(0);
}

/** Type-checks a program that imports an installed package. */
export function checkTypes(installed: Installed, name: PackageName, program: string): Ended {
  const directory = scratchDirectory();
  symlinkSync(path.dirname(installed.directoryOf(name)), path.join(directory, "node_modules"));
  writeFileSync(path.join(directory, "program.mts"), program);
  const compiler = path.resolve("node_modules/typescript-native/bin/tsc");
  const options = "--noEmit --strict --skipLibCheck --target es2022 --module nodenext program.mts";
  return runNode([compiler, ...options.split(" ")], directory);
}

/** Compiles `NAME.mts` in a directory against the installed packages, and runs it unless the compiler fails. */
export function compileAndRun(installed: Installed, directory: string, name: string): Ended {
  const modules = path.dirname(installed.directoryOf("receipts"));
  symlinkSync(modules, path.join(directory, "node_modules"));
  const compiled = compile(directory, name);
  return compiled.status === 0 ? runNode([`${name}.mjs`], directory) : compiled;
}

/** Compiles a program against the packages in the directory's `node_modules`. */
export function compile(directory: string, name: string, extension = "mts"): Ended {
  const compiler = path.resolve("node_modules/typescript-native/bin/tsc");
  const options = "--strict --skipLibCheck --target es2022 --module nodenext --types node";
  const typeRoots = ["--typeRoots", path.resolve("node_modules/@types")];
  return runNode(
    [compiler, ...options.split(" "), ...typeRoots, `${name}.${extension}`],
    directory,
  );
}

async function createProject(names: readonly PackageName[]): Promise<string> {
  const project = realpathSync(createTemporaryDirectory(path.join(tmpdir(), "release-installed-")));
  for (const name of names) {
    unpackPackage((await getPackage(name)).bytes, path.join(project, "node_modules", name));
  }
  return project;
}
