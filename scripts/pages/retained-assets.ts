import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { decodeExecution, type ExecutionReport } from "@receipts/formats/engine/execution.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { retainableName } from "receipts/audit/index.ts";
import type { PublishedCopy } from "receipts/audit/standalone/index.ts";
import { sha256 } from "receipts/runs/index.ts";
import { listBuiltFiles } from "../../integrations/astro/integration/built-pages.ts";

const retentionDaysMax = 30;
const retainedBytesMax = 40 * 1024 * 1024;

/** Maps each retained asset to the end time of the last build that produced it. */
export type RetainedAssets = ReadonlyMap<string, string>;

/**
 * Copies the assets of earlier deploys into a build, so that a cached or long-open page still finds its scripts.
 * `directory` is the built site, whose files are never overwritten. `liveSite` is the published site, whose
 * `execution.json` lists its files. Each deploy's assets are retained entirely or not at all, newest first, up to an
 * age of 30 days and a total of 40 MB. Unreadable files are reported and skipped, so that an old deploy cannot fail a
 * new one.
 */
export async function retainAssets(
  directory: string,
  liveSite: PublishedCopy,
  { now, onWarning }: { readonly now: Date; readonly onWarning: (message: string) => void },
): Promise<RetainedAssets> {
  const builtFiles = new Set(listBuiltFiles(directory));
  const retained = new Map<string, string>();
  let bytesLeft = retainedBytesMax;
  const cutoffTime = new Date(now.getTime() - retentionDaysMax * 86_400_000).toISOString();
  try {
    for (const [lastBuiltAt, files] of groupByDeploy(
      await readExecutionReport(liveSite),
      builtFiles,
    )) {
      bytesLeft -= files.reduce((sum, { bytes }) => sum + bytes, 0);
      if (lastBuiltAt < cutoffTime || bytesLeft < 0) break;
      const downloads = await Promise.all(files.map((file) => downloadFile(liveSite, file)));
      for (const [name, bytes] of downloads) {
        await mkdir(path.dirname(path.join(directory, name)), { recursive: true });
        await writeFile(path.join(directory, name), bytes, { flag: "wx" });
        retained.set(name, lastBuiltAt);
      }
    }
  } catch (error) {
    const reason = getErrorMessage(error);
    onWarning(`Could not keep all scripts and styles of earlier deploys: ${reason}`);
  }
  return retained;
}

type ListedFile = ExecutionReport["files"][number];

async function readExecutionReport(liveSite: PublishedCopy): Promise<ExecutionReport> {
  const bytes = await liveSite.read("execution.json");
  if (bytes === undefined) throw new Error(`${liveSite.address} has no execution.json`);
  return decodeExecution(new TextDecoder().decode(bytes));
}

/**
 * Groups the assets that the current build no longer produces by the time of the last build that did, newest first.
 * `execution.json` stores that time as `keptFrom`.
 */
function groupByDeploy(
  { files, finishedOn }: ExecutionReport,
  builtFiles: ReadonlySet<string>,
): readonly (readonly [string, readonly ListedFile[]])[] {
  const obsolete = files.filter(({ name }) => retainableName.test(name) && !builtFiles.has(name));
  const deploys = Map.groupBy(obsolete, ({ keptFrom = finishedOn }) => keptFrom);
  return [...deploys].sort(([left], [right]) => (left < right ? 1 : -1));
}

async function downloadFile(
  liveSite: PublishedCopy,
  { name, digest }: ListedFile,
): Promise<readonly [string, Uint8Array]> {
  const bytes = await liveSite.read(name);
  if (bytes === undefined) throw new Error(`${name} is missing`);
  if (sha256(Buffer.from(bytes)) !== digest.sha256) {
    throw new Error(`${name} does not match its digest in execution.json`);
  }
  return [name, bytes];
}
