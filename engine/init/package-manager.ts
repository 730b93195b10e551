import { readInside } from "../ownership/files.ts";
import type { PlannedFile } from "./planned-files.ts";
import type { SiteProject } from "./site-project.ts";

/** A package manager's commands. `exec` runs an installed program, and never downloads one. */
type PackageManager = { readonly name: string; readonly add: string; readonly exec: string };

const npm = { name: "npm", add: "npm install", exec: "npx --no --" };

const byLockFile: Readonly<Record<string, PackageManager>> = {
  "package-lock.json": npm,
  "pnpm-lock.yaml": { name: "pnpm", add: "pnpm add", exec: "pnpm exec" },
  // Yarn 1 otherwise prints its own lines around a JSON report.
  "yarn.lock": { name: "yarn", add: "yarn add", exec: "yarn run --silent" },
};

/** The lock files of the package managers for which there is no workflow. */
const unsupported: Readonly<Record<string, string>> = {
  "bun.lock": "bun",
  "bun.lockb": "bun",
  "deno.lock": "deno",
};

/** Returns the name of the project's package manager if the workflows cannot use it, and fall back to npm. */
export function findUnsupportedManager({ entries }: SiteProject): string | undefined {
  if (entries.some((name) => Object.hasOwn(byLockFile, name))) return undefined;
  return Object.entries(unsupported).find(([file]) => entries.includes(file))?.[1];
}

/** Returns the package manager whose lock file the project has, or else npm. */
export function findPackageManager({ entries }: SiteProject): PackageManager {
  return Object.entries(byLockFile).find(([file]) => entries.includes(file))?.[1] ?? npm;
}

/** Returns the commands that install the starter's dependencies. */
export function listInstallCommands(project: SiteProject): readonly string[] {
  // Astro does not build with Plug'n'Play, the default of Yarn 2 and later.
  const usesPlugAndPlay = project.entries.includes(".pnp.cjs");
  const setup = usesPlugAndPlay ? ["yarn config set nodeLinker node-modules"] : [];
  return [...setup, `${findPackageManager(project).name} install`];
}

/** Returns the commands that install pnpm or Yarn, and then exactly the locked packages. */
export function listLockedInstallCommands(project: SiteProject): readonly string[] {
  const { name } = findPackageManager(project);
  // A package manager tells the programs that it starts its version, as in "pnpm/10.4.1 npm/? node/v24.1.0".
  const [, agent, version] =
    /^(\w+)\/([\w.-]+)/.exec(process.env["npm_config_user_agent"] ?? "") ?? [];
  const pin = agent === name ? `@${version}` : "";
  // Yarn 2 and later have their own package, flag and lock file format.
  return name === "yarn" && readInside(project.directory, "yarn.lock")?.includes("__metadata:")
    ? [`npm install --global @yarnpkg/cli-dist${pin}`, "yarn install --immutable"]
    : [`npm install --global ${name}${pin}`, `${name} install --frozen-lockfile`];
}

/** Plans pnpm's settings for the starter, unless the project has its own. */
export function planPnpmSettings(project: SiteProject): readonly PlannedFile[] {
  const name = "pnpm-workspace.yaml";
  if (findPackageManager(project).name !== "pnpm" || project.entries.includes(name)) return [];
  const content = `packages: ["."]
# pnpm fails on an install script that is not listed here. esbuild works without its script.
allowBuilds:
  esbuild: false
`;
  return [{ base: project.directory, name, content }];
}
