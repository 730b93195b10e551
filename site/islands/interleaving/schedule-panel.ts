import { databaseFiles } from "receipts:database-files";
import { interleavingMessages } from "../../i18n/en/interleaving.ts";
import { createOpenPanel } from "../database/open-panel.ts";
import { pageLanguage } from "../widget/define.ts";
import { createStatusArea, element, setContent } from "../widget/elements.ts";
import type { RunnableSchedule } from "./runnable-schedule.ts";

/**
 * Creates a button that runs a schedule on PostgreSQL in this tab. All schedules of a page share one
 * database, which loads on the first press.
 */
export function createSchedulePanel(loadSchedule: () => Promise<RunnableSchedule>): HTMLElement {
  const result = createStatusArea("told");
  const panel = createOpenPanel(
    databaseFiles,
    interleavingMessages[pageLanguage].runOnPglite,
    async (options) => {
      const [schedule, { executeInBrowser }] = await Promise.all([
        loadSchedule(),
        import("./execute-schedule.ts"),
      ]);
      setContent(result, await executeInBrowser(schedule, options));
    },
  );
  return element("div", "in-tab", panel, result);
}
