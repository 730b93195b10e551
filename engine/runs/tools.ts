import { spawnSync } from "node:child_process";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { Unavailable } from "./requirements.ts";

const versions = new Map<string, string | undefined>();
const secondsMax = 20;

/**
 * Returns the version that a program of this machine reports, such as `3.11.4`; undefined when it is not
 * there or reports none. Each is asked once.
 */
export function installedVersion(name: string): string | undefined {
  if (!versions.has(name)) versions.set(name, askVersion(name));
  return versions.get(name);
}

function askVersion(name: string): string | undefined {
  // Runs of Node are started by the one that runs this.
  if (name === "node") return process.versions.node;
  const asked = spawnSync(name, ["--version"], {
    encoding: "utf8",
    timeout: secondsMax * 1000,
    stdio: ["ignore", "pipe", "pipe"],
    env: { ...process.env, LC_ALL: "C" },
  });
  return /\d+(?:\.\d+)+/.exec(`${asked.stdout ?? ""}${asked.stderr ?? ""}`)?.[0];
}

/** Throws `Unavailable` when this machine lacks a tool of a run, or has another version of it. */
export function checkTools({ tools = [] }: Pick<Run, "tools">): void {
  for (const { name, version } of tools) {
    const installed = installedVersion(name);
    if (installed === undefined) {
      throw new Unavailable(`${name} ${version} is required, but it is not installed`);
    }
    if (!startsWith(installed, version)) {
      throw new Unavailable(`${name} ${version} is required, but ${installed} is installed`);
    }
  }
}

/** Tells whether a version is one of those that a declared one stands for: `3.11` for `3.11.4`. */
export function startsWith(installed: string, declared: string): boolean {
  return installed === declared || installed.startsWith(`${declared}.`);
}
