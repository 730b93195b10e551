import path from "node:path";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { publishInto, ResultMismatchError, refresh } from "../index.ts";
import { checkTarget } from "../ownership/publish-target.ts";
import { inputLists } from "../privacy/input-lists.ts";
import { unavailableError } from "../runs/report.ts";
import { projectManifest } from "./project-manifest.ts";

/** Executes every run, and puts results, sources and the auditor into `folder`. Returns the exit status. */
export async function publish(
  folder: string,
  { allowUnavailable }: { readonly allowUnavailable: boolean },
): Promise<number> {
  await projectManifest();
  checkTarget(path.resolve(folder));
  const startedOn = new Date();
  try {
    const rerun = await refresh({ all: true, log: printLine });
    const skipped = allowUnavailable ? undefined : unavailableError(rerun.judged);
    if (skipped !== undefined) throw new ResultMismatchError(skipped);
    const { files, bytes } = await publishInto(path.resolve(folder), rerun, { startedOn });
    for (const line of inputLists(rerun.after.runs)) printLine(line);
    printLine(`${files} files, ${Math.ceil(bytes / 1024)} kB in ${folder}`);
    printLine(`To audit them: node ${path.join(folder, "audit.mjs")}`);
    return 0;
  } catch (error) {
    if (!(error instanceof ResultMismatchError)) throw error;
    printError(`${error.message}\n\npublish: nothing was written to ${folder}.`);
    return 1;
  }
}
