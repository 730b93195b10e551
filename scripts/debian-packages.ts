import { type SpawnOptions, spawn, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import path from "node:path";
import { complain } from "@receipts/command-line/terminal.ts";

/** Returns whether this process may run apt-get: as root, or through a `sudo` that needs no password. */
export function canInstallPackages(): boolean {
  const [command = "", ...args] = asRoot(["apt-get", "--version"]);
  return spawnSync(command, args, { stdio: "ignore" }).status === 0;
}

/**
 * Installs groups of packages of Debian or Ubuntu with apt, as root or through a `sudo` that asks nothing. A
 * step that fails is named on standard error; callers check whether the program is there now.
 */
export async function installPackages(groups: readonly (readonly string[])[]): Promise<void> {
  if (groups.length === 0) return;
  await updateLists();
  const install = (packages: readonly string[]) =>
    runAsRoot("apt-get", "install", "-y", "-qq", "--no-install-recommends", ...packages);
  if ((await install(groups.flat())) || groups.length === 1) return;
  // apt installs nothing when it does not know one name, as Ubuntu does not know Debian's browsers.
  for (const packages of groups) await install(packages);
}

/**
 * Unpacks packages of Debian or Ubuntu into a folder, for a program that must not be installed: nothing of
 * the machine's changes, and no service starts. Callers check whether the program is there now.
 */
export async function unpackPackages(folder: string, packages: readonly string[]): Promise<void> {
  mkdirSync(folder, { recursive: true });
  await updateLists();
  const quiet = { cwd: folder, stdio: "ignore" } as const;
  await succeeds(["apt-get", "download", "-qq", ...packages], quiet);
  for (const name of readdirSync(folder).filter((each) => each.endsWith(".deb"))) {
    await succeeds(["dpkg", "--extract", name, "."], quiet);
    rmSync(path.join(folder, name));
  }
}

/** Ends a service that a package started when it was installed, now and for later, where there are services. */
export async function endService(name: string): Promise<void> {
  if (!existsSync("/run/systemd/system")) return;
  await runAsRoot("systemctl", "disable", "--quiet", "--now", name);
}

let updated: Promise<boolean> | undefined;

/** Fetches the lists of packages, once for this process. */
function updateLists(): Promise<boolean> {
  updated ??= runAsRoot("apt-get", "update", "-qq");
  return updated;
}

async function runAsRoot(...args: readonly string[]): Promise<boolean> {
  const words = asRoot(args);
  const good = await succeeds(words, {
    stdio: ["ignore", "ignore", "inherit"],
    env: { ...process.env, DEBIAN_FRONTEND: "noninteractive" },
  });
  if (!good) complain(`${words.join(" ")} failed`);
  return good;
}

function asRoot(args: readonly string[]): readonly string[] {
  return process.getuid?.() === 0 ? args : ["sudo", "--non-interactive", ...args];
}

function succeeds(
  [command = "", ...args]: readonly string[],
  options: SpawnOptions,
): Promise<boolean> {
  return new Promise((resolve) => {
    spawn(command, args, options)
      .on("error", () => resolve(false))
      .on("close", (code) => resolve(code === 0));
  });
}
