import { decodeExecutedSchedules } from "@receipts/formats/ledger/executed-schedules.ts";
import { decodeInterleaving } from "@receipts/formats/solver/interleaving.ts";
import { parseScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import { fetchText } from "../widget/load.ts";
import type { RunnableSchedule } from "./runnable-schedule.ts";
import type { ScheduleRunnerPlan } from "./schedule-runner-plan.ts";

/**
 * Fetches the data of a schedule that the page shows, which is the first schedule of a published run. Rejects if a
 * file cannot be fetched.
 */
export async function fetchPublishedSchedule({
  figure,
  handlers,
  ...files
}: ScheduleRunnerPlan): Promise<RunnableSchedule> {
  const [scenario, model, executed] = await Promise.all(
    [files.scenario, files.model, files.executed].map((url) => fetchText(url)),
  );
  const interleaving = decodeInterleaving(model ?? "");
  const [schedule] = interleaving.schedules;
  const database = parseScenarioDatabase(scenario ?? "");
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
