import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { findOldResults } from "../accept/built-site.ts";
import { formatAbsentOutputNotes } from "../accept/place-warnings.ts";
import { publishInto, type Rerun, ResultMismatchError, refresh } from "../index.ts";
import { checkTarget } from "../ownership/publish-target.ts";
import { isWithin } from "../paths/globs.ts";
import { formatFileLists } from "../privacy/notices.ts";
import { inRoot } from "../project.ts";
import { readProjectManifest } from "../runs/manifest/manifest-file.ts";
import { formatUnavailableError } from "../runs/report/report.ts";

/** The entries that `publish` itself writes at the top of its directory. */
const ownEntry =
  /^(?:artifacts|sources|schemas|SHA256SUMS|audit\.m?js|(?:deploy-manifest|diff|history|builders|ro-crate-metadata|execution)\.json|\..*)$/;

/** Executes every run, and writes outputs, inputs and the audit program into a directory. Returns the exit code. */
export async function publish(
  directory: string,
  { allowUnavailable }: { readonly allowUnavailable: boolean },
): Promise<number> {
  await readProjectManifest();
  checkTarget(path.resolve(directory));
  const startedOn = new Date();
  try {
    const rerun = await refresh({ all: true, log: printLine });
    const skipped = allowUnavailable ? undefined : formatUnavailableError(rerun.runs);
    if (skipped !== undefined) throw new ResultMismatchError(skipped);
    checkBuiltAfterRefresh(path.resolve(directory), rerun);
    checkBuiltSite(path.resolve(directory), rerun);
    const { files, bytes } = await publishInto(path.resolve(directory), rerun, { startedOn });
    for (const line of formatFileLists(rerun.after.runs)) printLine(line);
    for (const line of formatAbsentOutputNotes(rerun.after.runs)) printLine(line);
    printLine(`${files} files, ${Math.ceil(bytes / 1024)} kB in ${directory}`);
    printLine(`To audit them: node ${path.join(directory, "audit.mjs")}`);
    return 0;
  } catch (error) {
    if (!(error instanceof ResultMismatchError)) throw error;
    printError(`${error.message}\n\npublish: nothing was written to ${directory}.`);
    return 1;
  }
}

/** Throws if the site in a directory shows an old result. A run that an earlier release added only gets a warning. */
function checkBuiltSite(directory: string, rerun: Rerun): void {
  const errors = new Set<string>();
  for (const { run, file, message } of findOldResults(directory, rerun)) {
    const location = path.relative(".", file);
    if (run.outputRule !== undefined) errors.add(`${location}: ${message}`);
    else printLine(`${location}: warning: ${message}. Build the site again.`);
  }
  if (errors.size === 0) return;
  throw new ResultMismatchError(
    [...errors, "Build the site again, and delete any of these files that remain unchanged."].join(
      "\n",
    ),
  );
}

/** Throws if the directory has a site, which was built before an output was refreshed, and so may show the old one. */
function checkBuiltAfterRefresh(directory: string, { runs }: Rerun): void {
  const files = runs
    .flatMap(({ refreshed = [] }) => refreshed)
    .filter((file) => !isWithin(inRoot(file), directory));
  if (files.length === 0 || !existsSync(directory)) return;
  if (readdirSync(directory).every((name) => ownEntry.test(name))) return;
  throw new ResultMismatchError(
    `The site was built before the update of ${files.join(", ")}. Build it again, then publish.`,
  );
}
