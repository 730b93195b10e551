import { defineWidget } from "../widget/define.ts";
import { setContent } from "../widget/elements.ts";
import { createSchedulePanel } from "./schedule-panel.ts";
import type { ScheduleRunnerPlan } from "./schedule-runner-plan.ts";

/**
 * `<schedule-in-tab data-plan="…">` runs a figure's schedule on PostgreSQL in this tab and adds a lane with
 * the result.
 */
defineWidget("schedule-in-tab", (host) => {
  const plan: ScheduleRunnerPlan = JSON.parse(host.dataset["plan"] ?? "");
  const loadSchedule = async () =>
    (await import("./published-schedule.ts")).fetchPublishedSchedule(plan);
  setContent(host, createSchedulePanel(loadSchedule));
});
