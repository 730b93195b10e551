import type { HandlerLocation } from "../../views/schedule.ts";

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
