import type { HandlerPlace } from "../../views/schedule.ts";
import { defineWidget } from "../widget/define.ts";
import { fill } from "../widget/elements.ts";
import { tabPanel } from "./tab-panel.ts";

/** What the page knows of a schedule that it has drawn. */
export type TabPlan = {
  /** The id of its figure. */
  readonly figure: string;
  /** Where the files of its runs are: the scenario, the model's result, what the server did. */
  readonly scenario: string;
  readonly model: string;
  readonly executed: string;
  /** By the name of an operation. */
  readonly handlers: Readonly<Record<string, HandlerPlace>>;
};

/**
 * `<schedule-in-tab data-plan="…">` runs a figure's schedule on PostgreSQL in this tab and adds a lane with
 * the result.
 */
defineWidget("schedule-in-tab", (host) => {
  const plan: TabPlan = JSON.parse(host.dataset["plan"] ?? "");
  const subject = async () => (await import("./published-subject.ts")).publishedSubject(plan);
  fill(host, tabPanel(subject));
});
