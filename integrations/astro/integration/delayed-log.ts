import { setTimeout } from "node:timers/promises";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import type { AstroIntegrationLogger } from "astro";
import type { Preview } from "receipts";

/** A report calls git several times, which blocks the server. Open pages get this long to fetch their results first. */
const delayMs = 1000;

/** Returns a function that logs a preview's report later, unless a newer one replaces it. `getRunning` returns the rerun in progress. */
export function createDelayedLog(
  logger: AstroIntegrationLogger,
  getRunning: () => Promise<void> | undefined,
): (preview: Preview) => void {
  let latest: Preview | undefined;
  const logReport = async (preview: Preview) => {
    await setTimeout(delayMs, undefined, { ref: false });
    await getRunning();
    if (preview !== latest) return;
    const { report, error } = (await preview.getReport?.()) ?? preview;
    for (const line of report) logger.info(line);
    if (error !== undefined) logger.error(error);
  };
  return (preview) => {
    latest = preview;
    for (const line of preview.warnings ?? []) logger.warn(line);
    logReport(preview).catch((error: unknown) => logger.error(getErrorMessage(error)));
  };
}
