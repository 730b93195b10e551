import { hash } from "node:crypto";
import { posix, relative } from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import { publishedTools } from "@receipts/formats/site/published-tools.ts";
import { memoizeByBytes } from "./memoize.ts";
import type { ReadBytes } from "./results.ts";

/** The archive of a package. `file` is its name in a published copy. */
type ToolArchive = { readonly file: string; readonly bytes: Uint8Array };

/** A program that a run uses, and that readers cannot get from a registry. */
export type UsedTool = {
  readonly name: string;
  /** The installed version, or else the one with which the result was accepted. */
  readonly version: string | undefined;
  /** The archive that it was installed from, if the project still has it. */
  readonly archive: ToolArchive | undefined;
};

const parseJson = memoizeByBytes((bytes) => tryParseJson(new TextDecoder().decode(bytes)));

const getIntegrity = memoizeByBytes((bytes) => `sha512-${hash("sha512", bytes, "base64")}`);

/** Lists the published tools that a run's entry names. `read` takes a path from the project's root. */
export function listUsedTools(run: Run, read: ReadBytes): readonly UsedTool[] {
  const { command, tools = [] } = run;
  return listNamedTools(run).flatMap((name): readonly UsedTool[] => {
    const installed = findInstalled(name, listPackageDirectories(run), read);
    if (installed !== undefined) return [installed];
    const tool = tools.find((each) => each.name === name);
    if (tool === undefined && command[0] !== name) return [];
    return [
      { name, version: tool?.version === "any" ? undefined : tool?.version, archive: undefined },
    ];
  });
}

/** Lists the archives that a copy publishes: that of `receipts`, if the project has it, and those of its runs' tools. */
export function listPublishedArchives(
  runs: readonly Run[],
  root: string,
  read: ReadBytes,
  siteDirectory = process.cwd(),
): readonly ToolArchive[] {
  // A site in a subdirectory of the project has its own packages.
  const site = relative(root, siteDirectory);
  const directories = [".", ...(site.startsWith("..") ? [] : [site || "."])];
  const tools = [
    findInstalled("receipts", directories, read),
    ...runs.flatMap((run) => listUsedTools(run, read)),
  ];
  const archives = tools.flatMap((tool) => tool?.archive ?? []);
  return [...new Map(archives.map((archive) => [archive.file, archive])).values()];
}

/** Lists the published tools that occur in a run's command or among its tools. */
export function listNamedTools({ command, tools = [] }: Run): readonly string[] {
  const words = [
    ...command.flatMap((arg) => arg.split(/[\s/;&|]/)),
    ...tools.map(({ name }) => name),
  ];
  return publishedTools.filter((name) => words.includes(name));
}

/** Returns the name of a tool's archive in a published copy. */
export function getArchiveName(tool: string): string {
  return `tools/${tool}.tgz`;
}

/** Returns the shell commands that install the published archives of programs into `tools/`, and put them on `PATH`. */
export function formatInstallCommands(
  files: readonly string[],
  getUrl: (file: string) => string,
): readonly string[] {
  return [
    ...files.map((file) => `curl -fL --create-dirs -o ${file} ${getUrl(file)}`),
    `npm install --global --prefix tools ${files.map((file) => `./${file}`).join(" ")}`,
    'export PATH="$PWD/tools/bin:$PATH"',
  ];
}

/** Returns the same commands for an audit, which leave nothing in the directory in which it starts. */
export function formatAuditInstallCommands(
  ...args: Parameters<typeof formatInstallCommands>
): readonly string[] {
  return ['cd "$(mktemp -d)"', ...formatInstallCommands(...args), "cd -"];
}

function listPackageDirectories({ dependencies = [] }: Run): readonly string[] {
  return dependencies
    .filter((name) => posix.basename(name) === "node_modules" && !name.startsWith("~"))
    .map(posix.dirname);
}

/** Finds a package in the first of the directories that has installed it. */
function findInstalled(
  name: string,
  directories: readonly string[],
  read: ReadBytes,
): UsedTool | undefined {
  const readField = (file: string, ...keys: readonly string[]) => {
    const bytes = read(file);
    const value = keys.reduce((parent, key) => Object(parent)[key], bytes && parseJson(bytes));
    return typeof value === "string" ? value : undefined;
  };
  for (const directory of directories) {
    const version = readField(`${directory}/node_modules/${name}/package.json`, "version");
    if (version === undefined) continue;
    const source = ["dependencies", "devDependencies"]
      .map((key) => readField(`${directory}/package.json`, key, name))
      .find(Boolean);
    // Yarn writes a path without `file:`.
    const path = /^(?:file:|(?=\.{1,2}\/))([^/].*\.tgz)$/.exec(source ?? "")?.[1];
    const bytes = path === undefined ? undefined : read(posix.join(directory, path));
    // The archive may have been replaced since npm installed it.
    const installed = readField(
      `${directory}/node_modules/.package-lock.json`,
      "packages",
      `node_modules/${name}`,
      "integrity",
    );
    const isInstalled =
      bytes !== undefined && getIntegrity(bytes) === (installed ?? getIntegrity(bytes));
    const archive = isInstalled ? { file: getArchiveName(name), bytes } : undefined;
    return { name, version, archive };
  }
  return undefined;
}
