import { decodeExecutedSchedules } from "@receipts/formats/ledger/executed-schedules.ts";
import { decodeInterleaving } from "@receipts/formats/solver/interleaving.ts";
import { databaseOf } from "@receipts/formats/solver/scenario.ts";
import { fetchText } from "../widget/load.ts";
import type { TabPlan } from "./schedule-in-tab.ts";
import type { TabSubject } from "./tab-panel.ts";

/** Fetches what a page has drawn: the first schedule of a deployed run. Rejects when a file does not come. */
export async function publishedSubject({
  figure,
  handlers,
  ...files
}: TabPlan): Promise<TabSubject> {
  const [scenario, model, executed] = await Promise.all(
    [files.scenario, files.model, files.executed].map((url) => fetchText(url)),
  );
  const interleaving = decodeInterleaving(model ?? "");
  const [schedule] = interleaving.schedules;
  const database = databaseOf(scenario ?? "");
  if (schedule === undefined || database === undefined) {
    throw new Error(`${files.model} has no schedule for a database`);
  }
  return {
    figure,
    handlers,
    interleaving,
    schedule,
    database,
    executed: decodeExecutedSchedules(executed ?? ""),
  };
}
