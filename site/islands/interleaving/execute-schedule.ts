import { type InterleavingMessages, interleavingMessages } from "../../i18n/en/interleaving.ts";
import { getServerExecutions, renderHandlerLink, renderSchedule } from "../../views/schedule.ts";
import type { ScheduleResponses } from "../../workers/schedules.messages.ts";
import type { OpenDatabaseOptions } from "../database/open-options.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { element, verdictLine } from "../widget/elements.ts";
import { scheduleRedrawnEvent } from "./events.ts";
import type { RunnableSchedule } from "./runnable-schedule.ts";
import { executeSteps } from "./schedule-database.ts";

type ExecutionResult = ScheduleResponses["execute"];

/**
 * Runs a schedule on the database in this browser tab, and adds the observed states to the schedule's figure. Returns
 * a line that says whether they match the model.
 */
export async function executeInBrowser(
  runnable: RunnableSchedule,
  options: OpenDatabaseOptions,
): Promise<HTMLElement> {
  const { database, schedule } = runnable;
  const { steps } = schedule;
  const execution = await executeSteps({ tag: "execute", database, steps }, options);
  const messages = interleavingMessages[pageLanguage];
  redraw(runnable, execution, messages);
  if (execution.difference !== undefined) {
    return verdictLine("bad", messages.differs, messages.pgliteDiffers(execution.difference));
  }
  const comparedCount = execution.states.filter((state) => state !== undefined).length;
  return verdictLine(
    "good",
    messages.matchesModel,
    messages.pgliteMatches(comparedCount, steps.length),
  );
}

/** Redraws the chart and the table with the same views as the build. Leaves the controls unchanged. */
function redraw(
  { figure: figureId, interleaving, schedule, executed, handlers }: RunnableSchedule,
  { states }: ExecutionResult,
  messages: InterleavingMessages,
): void {
  const figure = document.getElementById(figureId);
  if (figure === null) return;
  const view = renderSchedule({
    interleaving,
    schedule,
    messages,
    name: figureId,
    executions: [
      ...getServerExecutions(schedule, executed, messages.server),
      { name: messages.pgliteName, states },
    ],
    handler: (operation) => renderHandlerLink(operation, handlers[operation]),
  });
  const rendered = element("div", "", view);
  for (const selector of [".turns", ".scroll"])
    queryRequired(figure, selector).replaceWith(queryRequired(rendered, selector));
  figure.dispatchEvent(new Event(scheduleRedrawnEvent));
}
