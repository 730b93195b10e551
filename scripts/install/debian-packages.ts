import { type SpawnOptions, spawn, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import path from "node:path";
import { printError } from "@receipts/command-line/terminal.ts";

/** Returns whether this process may run apt-get: as root, or through a `sudo` that needs no password. */
export function canInstallPackages(): boolean {
  const [command = "", ...args] = asRoot(["apt-get", "--version"]);
  return spawnSync(command, args, { stdio: "ignore" }).status === 0;
}

/**
 * Installs groups of Debian or Ubuntu packages with apt, as root or through passwordless `sudo`. A failed step is
 * reported on stderr. Callers check whether the program is available afterwards.
 */
export async function installPackages(groups: readonly (readonly string[])[]): Promise<void> {
  if (groups.length === 0) return;
  await updateLists();
  const install = (packages: readonly string[]) =>
    runAsRoot("apt-get", "install", "-y", "-qq", "--no-install-recommends", ...packages);
  if ((await install(groups.flat())) || groups.length === 1) return;
  // apt installs nothing if any name is unknown, as Debian's browser packages are on Ubuntu.
  for (const packages of groups) await install(packages);
}

/**
 * Unpacks Debian or Ubuntu packages into a directory, for a program that must not be installed. The system is not
 * changed and no service starts. Callers check whether the program is available afterwards.
 */
export async function unpackPackages(
  directory: string,
  packages: readonly string[],
): Promise<void> {
  mkdirSync(directory, { recursive: true });
  await updateLists();
  const quiet = { cwd: directory, stdio: "ignore" } as const;
  await tryCommand(["apt-get", "download", "-qq", ...packages], quiet);
  for (const name of readdirSync(directory).filter((each) => each.endsWith(".deb"))) {
    await tryCommand(["dpkg", "--extract", name, "."], quiet);
    rmSync(path.join(directory, name));
  }
}

/** Stops and disables a service that a package started on installation. Does nothing without systemd. */
export async function disableService(name: string): Promise<void> {
  if (!existsSync("/run/systemd/system")) return;
  await runAsRoot("systemctl", "disable", "--quiet", "--now", name);
}

let listUpdate: Promise<boolean> | undefined;

/** Updates the package lists, once per process. */
function updateLists(): Promise<boolean> {
  listUpdate ??= runAsRoot("apt-get", "update", "-qq");
  return listUpdate;
}

async function runAsRoot(...args: readonly string[]): Promise<boolean> {
  const commandLine = asRoot(args);
  const succeeded = await tryCommand(commandLine, {
    stdio: ["ignore", "ignore", "inherit"],
    env: { ...process.env, DEBIAN_FRONTEND: "noninteractive" },
  });
  if (!succeeded) printError(`${commandLine.join(" ")} failed`);
  return succeeded;
}

function asRoot(args: readonly string[]): readonly string[] {
  return process.getuid?.() === 0 ? args : ["sudo", "--non-interactive", ...args];
}

function tryCommand(
  [command = "", ...args]: readonly string[],
  options: SpawnOptions,
): Promise<boolean> {
  return new Promise((resolve) => {
    spawn(command, args, options)
      .on("error", () => resolve(false))
      .on("close", (code) => resolve(code === 0));
  });
}
