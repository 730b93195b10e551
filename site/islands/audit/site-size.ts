import type { ExecutionReport } from "@receipts/formats/engine/execution.ts";
import { fetchBytes } from "../widget/load.ts";

/**
 * Returns the total size of the files that the site at `base` publishes, or undefined if `execution.json` does not
 * state it. A page cannot contain this size, because the pages are among the files.
 */
export async function fetchSiteSize(base: string): Promise<number | undefined> {
  try {
    const report = await fetchBytes(`${base}execution.json`, { cache: "no-cache" });
    const { checksummedBytes, files }: ExecutionReport = JSON.parse(
      new TextDecoder().decode(report),
    );
    if (checksummedBytes === undefined) return undefined;
    return files.reduce((sum, { bytes }) => sum + bytes, checksummedBytes + report.length);
  } catch {
    return undefined;
  }
}
