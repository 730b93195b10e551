import { databaseFiles } from "receipts:database-files";
import type { ExecutedSchedules } from "@receipts/formats/ledger/executed-schedules.ts";
import type {
  InterleavingResult,
  InterleavingSchedule,
} from "@receipts/formats/solver/interleaving.ts";
import type { ScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import { interleavingMessages } from "../../i18n/interleaving-words.ts";
import type { HandlerLocation } from "../../views/schedule.ts";
import { createOpenPanel } from "../database/open-panel.ts";
import { pageLanguage } from "../widget/define.ts";
import { element, setContent, statusArea } from "../widget/elements.ts";

/** A rendered schedule, with everything needed to run it on a database. */
export type RunnableSchedule = {
  readonly figure: string;
  readonly interleaving: InterleavingResult;
  readonly schedule: InterleavingSchedule;
  readonly database: ScenarioDatabase;
  /** The server's execution of the schedule, if a run recorded one. */
  readonly executed: ExecutedSchedules | undefined;
  readonly handlers: Readonly<Record<string, HandlerLocation>>;
};

/**
 * Creates a button that runs a schedule on PostgreSQL in this tab. All schedules of a page share one
 * database, which loads on the first press.
 */
export function createSchedulePanel(loadSchedule: () => Promise<RunnableSchedule>): HTMLElement {
  const result = statusArea("told");
  const panel = createOpenPanel(
    databaseFiles,
    interleavingMessages[pageLanguage].runInTab,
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
