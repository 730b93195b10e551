import { existsSync } from "node:fs";
import path from "node:path";
import { complain, say } from "@receipts/command-line/terminal.ts";
import { CannotRun } from "@receipts/command-line/world.ts";
import { publishInto, ResultMismatchError, refresh } from "../index.ts";
import { ownFolders } from "../publishing/publish.ts";
import { projectManifest } from "./project-manifest.ts";

/** Throws `CannotRun` when a folder has something of the user's where results would go. */
function refuseToReplace(target: string, typed: string): void {
  // What was published there before may be replaced.
  if (existsSync(path.join(target, "SHA256SUMS"))) return;
  const taken = [...ownFolders, "deploy-manifest.json", "audit.mjs", "execution.json"].find(
    (name) => existsSync(path.join(target, name)),
  );
  if (taken === undefined) return;
  throw new CannotRun(
    `publish: ${path.join(typed, taken)} already exists and would be replaced. Choose another directory, such as ${path.join(typed, "receipts")}.`,
  );
}

/** Executes every run, and puts results, sources and the auditor into `folder`. Returns the exit status. */
export async function publish(folder: string): Promise<number> {
  await projectManifest();
  refuseToReplace(path.resolve(folder), folder);
  const startedOn = new Date();
  try {
    const rerun = await refresh({ all: true, log: say });
    const { files, bytes } = await publishInto(path.resolve(folder), rerun, { startedOn });
    say(`${files} files, ${Math.ceil(bytes / 1024)} kB in ${folder}`);
    say(`To audit them: node ${path.join(folder, "audit.mjs")}`);
    return 0;
  } catch (error) {
    if (!(error instanceof ResultMismatchError)) throw error;
    complain(`${error.message}\n\npublish: nothing was written to ${folder}.`);
    return 1;
  }
}
