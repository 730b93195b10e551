import path from "node:path";
import { replaceFiles } from "@receipts/disk/write.ts";
import type { NodeProgram, RunProvider } from "receipts/runs/programs/index.ts";
import { openRequirements } from "../servers/requirements.ts";
import { bundleDirectory, getReadableDirectories, isProgram } from "./bundle.ts";
import { writeBundle } from "./bundle-cache.ts";
import { getUnsandboxedEnvironment } from "./trusted-runs.ts";

/**
 * Supplies the commands in deploy-manifest.json with what they need from this repository: the bundled programs,
 * PostgreSQL and npm packages.
 */
export const runtimeProvider: RunProvider = {
  async programs(names) {
    const entries = [...names].filter(isProgram).map(async (name) => {
      // Write the bundle first, because a run can only be allowed to read directories that exist.
      const identity = await writeBundle(name, bundleDirectory);
      const program = toNodeProgram(path.join(bundleDirectory, `${name}.mjs`));
      return [name, { program, identity }] as const;
    });
    const programs = new Map(await Promise.all(entries));
    // Node would otherwise read the repository's package.json, which would become an input of an added run.
    if (programs.size > 0) replaceFiles(bundleDirectory, [["package.json", "{}\n"]]);
    return programs;
  },
  requirements: () => ({
    ...openRequirements(),
    withoutBubblewrap: getUnsandboxedEnvironment,
  }),
};

/** Returns the engine's description of a bundled program: its entry module and the directories that it may read. */
function toNodeProgram(module: string): NodeProgram {
  return { kind: "node", module, reads: getReadableDirectories() };
}
