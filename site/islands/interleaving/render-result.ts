import {
  decodeExecutedSchedules,
  type ExecutedSchedules,
} from "@receipts/formats/ledger/executed-schedules.ts";
import {
  decodeInterleaving,
  type InterleavingResult,
  type InterleavingSchedule,
} from "@receipts/formats/solver/interleaving.ts";
import { findConnectionConflict } from "@receipts/formats/solver/open-transactions.ts";
import { parseScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { element as markup } from "@receipts/markup/markup.ts";
import { type InterleavingMessages, interleavingMessages } from "../../i18n/en/interleaving.ts";
import type { InterleavingWidgetMessages } from "../../i18n/en/interleaving-widget.ts";
import { renderPropertyTable } from "../../views/property-table.ts";
import { getServerExecutions, renderSchedule } from "../../views/schedule.ts";
import { pageLanguage } from "../widget/define.ts";
import { type Content, element, line, verdictLine } from "../widget/elements.ts";
import { type DemoDrafts, getDraftText, type InterleavingDemo, isScenario } from "./demo.ts";
import type { DraftsResult } from "./run-drafts.ts";
import { createSchedulePanel } from "./schedule-panel.ts";

/** The inputs and messages needed to render a result. */
type ResultSource = {
  readonly messages: InterleavingWidgetMessages;
  readonly demo: InterleavingDemo;
  readonly drafts: DemoDrafts;
};

/** Renders the verdicts and the first schedule, using the same views as the build. */
export async function renderDraftsResult(
  response: DraftsResult,
  { messages, demo, drafts }: ResultSource,
): Promise<{ readonly status: Content; readonly result?: Content }> {
  if (response.result === undefined)
    return { status: [line(messages.invalidInput), element("pre", "", response.problems)] };
  const interleaving = decodeInterleaving(response.result);
  const scheduleMessages = interleavingMessages[pageLanguage];
  const [schedule] = interleaving.schedules;
  const executed = response.matchesPublished ? await fetchServerResult(demo) : undefined;
  const result = [
    renderPropertyTable(interleaving, scheduleMessages),
    schedule &&
      renderSchedule({
        interleaving,
        schedule,
        messages: scheduleMessages,
        name: figureId,
        executions: getServerExecutions(schedule, executed, scheduleMessages.server),
        controls: markup("schedule-scrub", { hidden: true }),
      }),
    schedule &&
      createDatabasePanel({ interleaving, schedule, executed, drafts, messages: scheduleMessages }),
  ];
  const status = [
    createComparisonLine(response, drafts.edited.size > 0, messages),
    element("p", "", formatVerdict(interleaving, messages)),
    ...(response.problems === "" ? [] : [element("pre", "", response.problems)]),
  ];
  return { status, result };
}

const figureId = "schedule-here";

/** Fetches the result of running the published schedules on a server, if there is one. */
async function fetchServerResult({
  serverResultUrl,
}: InterleavingDemo): Promise<ExecutedSchedules | undefined> {
  const response = serverResultUrl === undefined ? undefined : await fetch(serverResultUrl);
  return response?.ok === true ? decodeExecutedSchedules(await response.text()) : undefined;
}

type RenderedSchedule = {
  readonly interleaving: InterleavingResult;
  readonly schedule: InterleavingSchedule;
  readonly executed: ExecutedSchedules | undefined;
  readonly drafts: DemoDrafts;
  readonly messages: InterleavingMessages;
};

/** Returns a button that runs the schedule on PostgreSQL in this tab, or the reason why it cannot run. */
function createDatabasePanel({ drafts, messages, ...rendered }: RenderedSchedule): HTMLElement {
  const scenario = [...drafts.published.keys()].find(isScenario) ?? "";
  try {
    const database = parseScenarioDatabase(getDraftText(drafts, scenario));
    if (database === undefined) return line(messages.withoutServer);
    const connectionConflict = findConnectionConflict(rendered.schedule.steps, database);
    if (connectionConflict !== undefined)
      return line(messages.needsTwoConnections(connectionConflict));
    return createSchedulePanel(async () => ({
      ...rendered,
      database,
      figure: figureId,
      handlers: {},
    }));
  } catch (error) {
    // The checker ignores the SQL of a scenario, so mistakes in it first show up here.
    return line(`${scenario}: ${getErrorMessage(error)}`);
  }
}

function createComparisonLine(
  { matchesPublished }: DraftsResult,
  isEdited: boolean,
  messages: InterleavingWidgetMessages,
): HTMLElement {
  if (isEdited) return verdictLine("unknown", messages.edited, messages.editedDetail);
  return matchesPublished
    ? verdictLine("good", messages.reproduced, messages.outputMatches)
    : verdictLine("bad", messages.different, messages.outputDiffers);
}

function formatVerdict(
  { properties }: InterleavingResult,
  messages: InterleavingWidgetMessages,
): string {
  const violated = properties.filter(({ verdict }) => verdict === "violated");
  if (violated.length > 0) return messages.violated(violated.map(({ name }) => name));
  return properties.every(({ verdict }) => verdict === "holds")
    ? messages.holds
    : messages.undecided;
}
