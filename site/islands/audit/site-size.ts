import type { ExecutionReport } from "@receipts/formats/engine/execution.ts";
import { fetchBytes } from "../widget/load.ts";

/**
 * Returns the number of bytes that an audit of the site at `base` downloads, or undefined if `execution.json` does not
 * state it. A page cannot contain this size, because the pages are among the files.
 */
export async function fetchSiteSize(base: string): Promise<number | undefined> {
  try {
    const report = await fetchBytes(`${base}execution.json`, { cache: "no-cache" });
    const { checksummedBytes, files }: ExecutionReport = JSON.parse(
      new TextDecoder().decode(report),
    );
    if (checksummedBytes === undefined) return undefined;
    // The audit reads a page as `a/index.html`, and again as `a/`.
    const pages = files.filter(({ name }) => name.endsWith(".html"));
    return [...files, ...pages].reduce(
      (sum, { bytes }) => sum + bytes,
      checksummedBytes + report.length,
    );
  } catch {
    return undefined;
  }
}
