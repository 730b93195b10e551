import type { HandlerLocation } from "../../views/schedule.ts";
import { defineWidget } from "../widget/define.ts";
import { setContent } from "../widget/elements.ts";
import { createSchedulePanel } from "./schedule-panel.ts";

/** The data that the page embeds for a rendered schedule. */
export type ScheduleRunnerPlan = {
  /** The id of its figure. */
  readonly figure: string;
  /** The URLs of the scenario, the model's result (`model`) and the server's execution (`executed`). */
  readonly scenario: string;
  readonly model: string;
  readonly executed: string;
  /** The location of each handler, by operation name. */
  readonly handlers: Readonly<Record<string, HandlerLocation>>;
};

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
