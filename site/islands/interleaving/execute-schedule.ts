import {
  type InterleavingMessages,
  interleavingMessages,
} from "../../i18n/messages/interleaving.ts";
import { getServerExecutions, renderHandlerLink, renderSchedule } from "../../views/schedule.ts";
import type { ScheduleResponses } from "../../workers/schedules.messages.ts";
import type { OpenDatabaseOptions } from "../database/open-options.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { element, verdictLine } from "../widget/elements.ts";
import { scheduleRedrawnEvent } from "./events.ts";
import type { RunnableSchedule } from "./runnable-schedule.ts";
import { executeSteps } from "./schedule-database.ts";

type ExecutionResult = ScheduleResponses["take"];

/** Runs a schedule in this tab and adds it to the figure. Returns the verdict. */
export async function executeInBrowser(
  runnable: RunnableSchedule,
  options: OpenDatabaseOptions,
): Promise<HTMLElement> {
  const { database, schedule } = runnable;
  const { steps } = schedule;
  const execution = await executeSteps({ tag: "take", database, steps }, options);
  const messages = interleavingMessages[pageLanguage];
  redraw(runnable, execution, messages);
  if (execution.difference !== undefined) {
    return verdictLine("bad", messages.differs, messages.differsInTab(execution.difference));
  }
  const comparedCount = execution.states.filter((state) => state !== undefined).length;
  return verdictLine("good", messages.same, messages.sameInTab(comparedCount, steps.length));
}

/** Redraws the chart and the table with the same views as the build. Leaves the controls unchanged. */
function redraw(
  { figure: name, interleaving, schedule, executed, handlers }: RunnableSchedule,
  { states }: ExecutionResult,
  messages: InterleavingMessages,
): void {
  const figure = document.getElementById(name);
  if (figure === null) return;
  const view = renderSchedule({
    interleaving,
    schedule,
    messages,
    name,
    executions: [
      ...getServerExecutions(schedule, executed, messages.server),
      { name: messages.tab, states },
    ],
    handler: (operation) => renderHandlerLink(operation, handlers[operation]),
  });
  const rendered = element("div", "", view);
  for (const selector of [".turns", ".scroll"])
    queryRequired(figure, selector).replaceWith(queryRequired(rendered, selector));
  figure.dispatchEvent(new Event(scheduleRedrawnEvent));
}
