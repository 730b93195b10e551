// biome-ignore-all lint/performance/noBarrelFile: audit.mjs is both a program and a module.
import { folderPlace, saveWhileReading } from "./copy.ts";
import { audit, auditText, placeOf, trustedDigests } from "./index.ts";
import { finishDownload } from "./saved-files.ts";
import { openSite } from "./site.ts";

export * from "./index.ts";

const usage = `Usage: node audit.mjs [DIRECTORY|URL] [--manifest SHA256] [--execution SHA256] [--save DIR] [--json]

Checks a published copy against its deploy-manifest.json, SHA256SUMS and execution.json. Reports
changed, missing and extra files, and figures on pages that differ from their outputs, and lists what
it did not check. By default it audits the site that contains this program.

  --manifest SHA256   the expected digest of the published deploy-manifest.json;
                      covers the inputs and outputs of runs, but no pages
  --execution SHA256  the expected digest of execution.json, for example a signed one; covers every file
  --save DIR          also save each file that the audit reads in DIR, which must not exist yet
  --json              print the report as JSON

Exit codes: 0 clean; 1 problems were found; 2 the audit could not run or is incomplete.`;

/** Runs the command line and returns the exit code. */
async function main(): Promise<number> {
  const { parseArgs } = await import("node:util");
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      manifest: { type: "string" },
      execution: { type: "string" },
      save: { type: "string" },
      against: { type: "string" },
      rerun: { type: "boolean" },
      json: { type: "boolean", default: false },
      help: { type: "boolean", short: "h", default: false },
    },
  });
  const { json, help, save } = values;
  if (help || positionals.length > 1) {
    (help ? process.stdout : process.stderr).write(`${usage}\n`);
    return help ? 0 : 2;
  }
  for (const flag of ["against", "rerun"] as const) {
    if (values[flag] !== undefined)
      throw new Error(`--${flag} needs the receipts package. Pass it to receipts audit instead.`);
  }
  const digests = trustedDigests(values);
  if (typeof digests === "string") throw new Error(digests);
  const copy = await openSite(await placeOf(positionals[0] ?? new URL(".", import.meta.url).href));
  const report = await audit(
    save === undefined ? copy : await saveWhileReading(copy.site?.top ?? copy, save),
    digests,
  );
  if (save !== undefined) await finishDownload(await openSite(await folderPlace(save)), report);
  process.stdout.write(json ? `${JSON.stringify(report, null, 2)}\n` : auditText(report));
  return report.status;
}

/** Returns whether Node was started with this file, as opposed to importing it. */
async function isProgram(): Promise<boolean> {
  const started = globalThis.process?.argv?.[1];
  if (started === undefined || !import.meta.url.startsWith("file:")) return false;
  const { realpathSync } = await import("node:fs");
  const { fileURLToPath } = await import("node:url");
  try {
    return realpathSync(started) === realpathSync(fileURLToPath(import.meta.url));
  } catch {
    return false;
  }
}

if (await isProgram()) {
  try {
    process.exitCode = await main();
  } catch (error) {
    process.stderr.write(`audit: ${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = 2;
  }
}
