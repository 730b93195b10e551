import { existsSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isWithin } from "../paths/globs.ts";
import { resolveRealPath } from "../paths/real-path.ts";
import { manifestPath, root } from "../project.ts";
import { CannotRecordError, type Observation } from "../runs/discovery/observe.ts";
import { getNetworkVariables } from "../runs/execution/fixed-settings.ts";
import { findGitDirectory } from "../runs/execution/git-directory.ts";
import { listHiddenDirectories } from "../runs/execution/sandbox/bubblewrap.ts";
import { findInstallations } from "../runs/execution/sandbox/installations.ts";
import { type Accesses, looksForGit } from "../runs/execution/tracing/accesses.ts";
import { getDependencyPath } from "../runs/inputs/dependencies.ts";
import { splitSearchPath } from "../runs/programs/program.ts";

// The outputs of a recorded run may vary, so only its trace shows what the result depends on.

const shownNamesMax = 5;

/** The directories of the system and its packages. */
const systemPath = /^\/(?:s?bin|etc|gnu|lib\w*|nix|opt|snap|usr|var\/(?:cache|lib))(?:\/|$)/;

/** Node, Java and npm keep these, whatever the program does. `npx` creates those of npm even in an empty home directory. */
const runtimeCache =
  /\/(?:node-compile-cache|hsperfdata_[^/]+|\.npm\/(?:_logs|_update-notifier-last-checked))(?:\/|$)/;

/** Throws `CannotRecordError` if the command read something that cannot be an input. */
export function checkReach(run: Run, observation: Observation): void {
  const { accesses } = observation;
  if (accesses === undefined) return;
  const searched = findSearchedState(accesses);
  if (searched !== undefined) {
    throw new CannotRecordError(
      `the command searches ${searched}, but a recorded run sees no files of git or receipts, so its result would be wrong. Give it a subdirectory, or exclude .git, accepted, .receipts and ${manifestPath} from the search.`,
    );
  }
  if (readsRepository(accesses)) {
    throw new CannotRecordError(
      "the command reads git's history, which cannot be an input. Write what it needs into a file. If a tool only looks up the version, turn that off, as `go build -buildvcs=false` does.",
    );
  }
  const outside = listOutsidePaths(run, observation, accesses);
  if (outside.length === 0) return;
  const names = outside.slice(0, shownNamesMax).map(shortenPath);
  throw new CannotRecordError(
    `the command reads outside the project, where no deploy could notice a change: ${names.join(", ")}. Copy the data or the measured program into the project. Put the directory of a tool on PATH, and pass --dependency for a directory of libraries. If these are only settings or caches, put HOME=$(mktemp -d) before the receipts command.`,
  );
}

/** Returns the programs outside the project and the system that the command executed, except the Node of receipts. */
export function listOutsidePrograms({ accesses }: Observation): readonly string[] {
  const node = resolveRealPath(process.execPath);
  const isOutside = (real: string) => real !== node && !systemPath.test(real);
  return (accesses ? listExecuted(accesses) : [])
    .filter((file) => existsSync(file) && isOutside(resolveRealPath(file)))
    .map(shortenPath)
    .sort();
}

function shortenPath(file: string): string {
  return file.replace(`${os.homedir()}/`, "~/");
}

/** Leaves out the programs that the command wrote itself. */
function listExecuted({ machine, hidden }: Accesses): readonly string[] {
  return [...machine, ...hidden]
    .filter(([, { uses, first }]) => uses.has("execute") && first === "read")
    .map(([file]) => file);
}

function hasExecuted({ machine, project }: Accesses, program: RegExp): boolean {
  return [...machine, ...project].some(
    ([file, { uses }]) => uses.has("execute") && program.test(path.basename(file)),
  );
}

/** The observation has no `accepted/`, but a search that would enter it also lists `.git` or reads the manifest. */
function findSearchedState({ withoutGit }: Accesses): string | undefined {
  if (!withoutGit.get(".")?.uses.has("list")) return undefined;
  if (withoutGit.get(".git")?.uses.has("list")) return ".git";
  return withoutGit.get(manifestPath)?.uses.has("read") ? manifestPath : undefined;
}

/** Many tools only check whether `.git` exists. The trace omits the files of a repository above the project. */
function readsRepository(accesses: Accesses): boolean {
  if (!looksForGit(accesses) || findGitDirectory() === undefined) return false;
  return (
    hasExecuted(accesses, /^git$/) ||
    [...accesses.project].some(([name, { uses }]) => isWithin(name, ".git") && uses.has("read"))
  );
}

/** Returns the files and directories that the command read, and that belong to no system, tool or library. */
function listOutsidePaths(run: Run, { copy, runtime }: Observation, accesses: Accesses) {
  // Only PATH makes a program a tool. Any other may be what the command measures.
  const searched = new Set(splitSearchPath().map((directory) => resolveRealPath(directory)));
  const tools = listExecuted(accesses).filter(
    (file) => systemPath.test(file) || searched.has(resolveRealPath(path.dirname(file))),
  );
  const programs = [process.execPath, ...tools].flatMap((file) => [file, resolveRealPath(file)]);
  const directories = [...splitSearchPath(), ...programs.map((file) => path.dirname(file))];
  const prefixes = directories
    .filter((directory) => path.basename(directory) === "bin")
    .map((directory) => path.dirname(directory))
    .filter((prefix) => prefix !== "/" && ![root, os.homedir()].some((it) => isWithin(it, prefix)));
  const allowed = [
    ...programs,
    ...runtime,
    ...splitSearchPath(),
    ...prefixes,
    ...findInstallations(directories, listHiddenDirectories()),
    ...[...copy.libraries, ...(run.dependencies ?? [])].map(getDependencyPath),
    ...Object.values(getNetworkVariables(run)),
    process.env["NODE_COMPILE_CACHE"] ?? "",
  ]
    .filter((file) => path.isAbsolute(file) && existsSync(file))
    .flatMap((file) => [file, resolveRealPath(file)]);
  const installed = [...accesses.machine].filter(([file]) => !systemPath.test(file));
  return [...accesses.hidden, ...installed]
    .filter(([file, { first }]) => (first === "read" || first === "list") && existsSync(file))
    .map(([file]) => file)
    .filter((file) => !runtimeCache.test(file))
    .filter((file) => !allowed.some((directory) => isWithin(file, directory)));
}
