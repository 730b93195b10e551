import {
  decodeExecutedSchedules,
  type ExecutedSchedules,
} from "@receipts/formats/ledger/executed-schedules.ts";
import {
  decodeInterleaving,
  type Interleaving,
  type InterleavingSchedule,
} from "@receipts/formats/solver/interleaving.ts";
import { secondConnection } from "@receipts/formats/solver/open-transactions.ts";
import { databaseOf } from "@receipts/formats/solver/scenario.ts";
import type { InterleaveHereWords } from "../../i18n/interleave-here-words.ts";
import { type InterleavingWords, interleavingWords } from "../../i18n/interleaving-words.ts";
import { element as markup } from "../../markup/markup.ts";
import { propertyTable } from "../../views/property-table.ts";
import { scheduleView, serverStates } from "../../views/schedule.ts";
import { pageLanguage } from "../widget/define.ts";
import { element, fill, line, verdictLine } from "../widget/elements.ts";
import { messageOf } from "../widget/failure.ts";
import { type Drafts, type InterleavingDemo, isScenario, textOf } from "./demo.ts";
import type { DraftsAnswer } from "./run-drafts.ts";
import { tabPanel } from "./tab-panel.ts";

/** The elements, inputs and words needed to show an answer. */
export type AnswerPlace = {
  readonly words: InterleaveHereWords;
  readonly status: HTMLElement;
  readonly result: HTMLElement;
  readonly demo: InterleavingDemo;
  readonly drafts: Drafts;
};

/** Shows verdicts and the first schedule by the code that the build draws with. */
export async function drawAnswer(answer: DraftsAnswer, place: AnswerPlace): Promise<void> {
  const { words, status, result, drafts } = place;
  if (answer.result === undefined) {
    status.replaceChildren(element("p", "", words.refused), element("pre", "", answer.problems));
    result.replaceChildren();
    return;
  }
  const interleaving = decodeInterleaving(answer.result);
  const shown = interleavingWords[pageLanguage];
  const [schedule] = interleaving.schedules;
  const executed = answer.isDeployed ? await fetchExecuted(place.demo) : undefined;
  fill(
    result,
    propertyTable(interleaving, shown),
    schedule &&
      scheduleView({
        interleaving,
        schedule,
        words: shown,
        name: figureName,
        elsewhere: serverStates(schedule, executed, shown.server),
        controls: markup("schedule-scrub", { hidden: true }),
      }),
    schedule && inTab({ interleaving, schedule, executed, drafts, words: shown }),
  );
  status.replaceChildren(
    comparison(answer, drafts.edited.size > 0, words),
    element("p", "", verdictText(interleaving, words)),
    ...(answer.problems === "" ? [] : [element("pre", "", answer.problems)]),
  );
}

const figureName = "schedule-here";

/** Fetches the result of running the published schedules on a server, if there is one. */
async function fetchExecuted({
  executed,
}: InterleavingDemo): Promise<ExecutedSchedules | undefined> {
  const response = executed === undefined ? undefined : await fetch(executed);
  return response?.ok === true ? decodeExecutedSchedules(await response.text()) : undefined;
}

type Drawn = {
  readonly interleaving: Interleaving;
  readonly schedule: InterleavingSchedule;
  readonly executed: ExecutedSchedules | undefined;
  readonly drafts: Drafts;
  readonly words: InterleavingWords;
};

/** Returns a button that runs the schedule on PostgreSQL in this tab, or the reason why it cannot run. */
function inTab({ drafts, words, ...drawn }: Drawn): HTMLElement {
  const scenario = [...drafts.deployed.keys()].find(isScenario) ?? "";
  try {
    const database = databaseOf(textOf(drafts, scenario));
    if (database === undefined) return line(words.withoutServer);
    const needed = secondConnection(drawn.schedule.steps, database);
    if (needed !== undefined) return line(words.needsTwo(needed));
    return tabPanel(async () => ({ ...drawn, database, figure: figureName, handlers: {} }));
  } catch (problem) {
    // The checker ignores the SQL of a scenario, so mistakes in it first show up here.
    return line(`${scenario}: ${messageOf(problem)}`);
  }
}

function comparison(
  { isDeployed }: DraftsAnswer,
  isEdited: boolean,
  words: InterleaveHereWords,
): HTMLElement {
  if (isEdited) return verdictLine("unknown", words.edited, words.editedSaid);
  return isDeployed
    ? verdictLine("good", words.good, words.same)
    : verdictLine("bad", words.bad, words.other);
}

function verdictText({ properties }: Interleaving, words: InterleaveHereWords): string {
  const violated = properties.filter(({ verdict }) => verdict === "violated");
  if (violated.length > 0) return words.violated(violated.map(({ name }) => name));
  return properties.every(({ verdict }) => verdict === "holds") ? words.holds : words.undecided;
}
