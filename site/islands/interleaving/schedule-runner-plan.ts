import type { HandlerLocation } from "../../views/schedule.ts";

/** The data that the page embeds so that the browser can run a schedule that it shows. */
export type ScheduleRunnerPlan = {
  /** The id of the figure element that shows the schedule. */
  readonly figure: string;
  /** The URLs of the scenario, the model's result (`model`) and the server's execution (`executed`). */
  readonly scenario: string;
  readonly model: string;
  readonly executed: string;
  /** The location of each handler, by operation name. */
  readonly handlers: Readonly<Record<string, HandlerLocation>>;
};
