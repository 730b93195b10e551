import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { root } from "../../project.ts";
import { installationsOf } from "./installations.ts";
import { mountArguments, realPath } from "./mounts.ts";
import { programNamed } from "./program.ts";

/** The kinds of run that need different arguments. */
type Profile = "executable" | "node" | "node with a server";

/** The parts of the machine that one command gets, apart from its own installation and the system. */
type Access = {
  readonly readable: readonly string[];
  readonly writable: readonly string[];
  readonly directory: string;
};

/**
 * A Node run that requires a server stays in the server's network, PID and user namespaces: it may connect to a TCP
 * port, and `yichus race` pauses the server's processes with signals.
 */
const namespaces: Readonly<Record<Profile, readonly string[]>> = {
  executable: ["--unshare-all"],
  node: ["--unshare-all"],
  "node with a server": ["--unshare-ipc", "--unshare-uts"],
};

const probeSecondsMax = 20;
const problems = new Map<string, string | undefined>();

/**
 * Tells whether bubblewrap can start this kind of run here. The probe uses the arguments of a real run: a container
 * may allow namespaces but forbid mounting `/proc`.
 */
export function hasBubblewrap(profile: Profile = "executable"): boolean {
  const key = JSON.stringify([profile, root, process.env["PATH"]]);
  if (!problems.has(key)) problems.set(key, probe(profile));
  return problems.get(key) === undefined;
}

/** Returns the error of the latest probe that failed. */
export function knownBubblewrapProblem(): string | undefined {
  return [...problems.values()].findLast((problem) => problem !== undefined);
}

/** Returns the real paths of the directories that the sandbox empties. */
export function hiddenDirectories(): readonly string[] {
  return ["/tmp", os.homedir(), root]
    .filter(existsSync)
    .map(realPath)
    .filter((folder) => folder !== "/");
}

/** Returns the path of `bwrap`. A Node run has no PATH on which to find it. */
export function bubblewrapFile(): string {
  const bwrap = programNamed("bwrap");
  return bwrap?.kind === "executable" ? bwrap.file : "bwrap";
}

function probe(profile: Profile): string | undefined {
  if (programNamed("bwrap") === undefined) return "bwrap is not installed";
  const command =
    profile === "executable" ? ["/bin/sh", "-c", ":"] : [process.execPath, "--version"];
  const access = { readable: [], writable: [], directory: "/" };
  const { file, args } = inBubblewrap(profile, command, access);
  const { status, stderr, error } = spawnSync(file, args, {
    env: {},
    encoding: "utf8",
    stdio: ["ignore", "ignore", "pipe"],
    timeout: probeSecondsMax * 1000,
  });
  if (status === 0) return undefined;
  return error?.message ?? (stderr.trim().split("\n")[0] || `bwrap exited with code ${status}`);
}

/**
 * Wraps a command in `bwrap`. The system is read-only, and the project, the home directory and `/tmp` are empty,
 * except for `access` and the installations of tools: those on `PATH`, or only Node's own for a Node run.
 */
export function inBubblewrap(
  profile: Profile,
  command: readonly string[],
  { readable, writable, directory }: Access,
): { readonly file: string; readonly args: readonly string[] } {
  const hidden = hiddenDirectories();
  const isNode = profile !== "executable";
  const toolDirectories = isNode
    ? [path.dirname(process.execPath)]
    : (process.env["PATH"] ?? "").split(path.delimiter).filter(path.isAbsolute);
  const tools = installationsOf(toolDirectories, hidden);
  const itself = isNode ? [process.execPath] : [];
  return {
    file: bubblewrapFile(),
    args: [
      ...["--ro-bind", "/", "/", "--dev", "/dev", "--proc", "/proc"],
      ...mountArguments({ hidden, readable: [...tools, ...itself, ...readable], writable }),
      ...["--chdir", directory, ...namespaces[profile]],
      ...["--die-with-parent", "--new-session", "--", ...command],
    ],
  };
}
