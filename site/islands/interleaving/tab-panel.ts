import { databaseFiles } from "receipts:database-files";
import type { ExecutedSchedules } from "@receipts/formats/ledger/executed-schedules.ts";
import type { Interleaving, InterleavingSchedule } from "@receipts/formats/solver/interleaving.ts";
import type { ScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import { interleavingWords } from "../../i18n/interleaving-words.ts";
import type { HandlerPlace } from "../../views/schedule.ts";
import { openPanel } from "../database/open-panel.ts";
import { pageLanguage } from "../widget/define.ts";
import { element, fill, statusArea } from "../widget/elements.ts";

/** A rendered schedule, with everything needed to run it on a database. */
export type TabSubject = {
  readonly figure: string;
  readonly interleaving: Interleaving;
  readonly schedule: InterleavingSchedule;
  readonly database: ScenarioDatabase;
  /** What a server did, where a run took the schedule there. */
  readonly executed: ExecutedSchedules | undefined;
  readonly handlers: Readonly<Record<string, HandlerPlace>>;
};

/**
 * Creates a button that runs a schedule on PostgreSQL in this tab. All schedules of a page share one
 * database, which loads on the first press.
 */
export function tabPanel(subject: () => Promise<TabSubject>): HTMLElement {
  const result = statusArea("told");
  const panel = openPanel(databaseFiles, interleavingWords[pageLanguage].inTab, async (opening) => {
    const [found, { takeInTab }] = await Promise.all([subject(), import("./take-in-tab.ts")]);
    fill(result, await takeInTab(found, opening));
  });
  return element("div", "in-tab", panel, result);
}
