import { type InterleavingWords, interleavingWords } from "../../i18n/interleaving-words.ts";
import { handlerLink, scheduleView, serverStates } from "../../views/schedule.ts";
import type { ScheduleAnswers } from "../../workers/schedules.messages.ts";
import type { Opening } from "../database/opening.ts";
import { pageLanguage, partOf } from "../widget/define.ts";
import { element, verdictLine } from "../widget/elements.ts";
import { redrawn } from "./events.ts";
import { takeSteps } from "./tab-database.ts";
import type { TabSubject } from "./tab-panel.ts";

type Taken = ScheduleAnswers["take"];

/** Runs a schedule in this tab and adds it to the figure. Returns the verdict. */
export async function takeInTab(subject: TabSubject, opening: Opening): Promise<HTMLElement> {
  const { database, schedule } = subject;
  const { steps } = schedule;
  const taken = await takeSteps({ tag: "take", database, steps }, opening);
  const words = interleavingWords[pageLanguage];
  redraw(subject, taken, words);
  if (taken.difference !== undefined) {
    return verdictLine("bad", words.differs, words.differsInTab(taken.difference));
  }
  const seen = taken.states.filter((state) => state !== undefined).length;
  return verdictLine("good", words.same, words.sameInTab(seen, steps.length));
}

/** Draws picture and table anew, by the code that drew them at build; the controls stay as they are. */
function redraw(
  { figure: name, interleaving, schedule, executed, handlers }: TabSubject,
  { states }: Taken,
  words: InterleavingWords,
): void {
  const figure = document.getElementById(name);
  if (figure === null) return;
  const view = scheduleView({
    interleaving,
    schedule,
    words,
    name,
    elsewhere: [...serverStates(schedule, executed, words.server), { name: words.tab, states }],
    handler: (operation) => handlerLink(operation, handlers[operation]),
  });
  const drawn = element("div", "", view);
  for (const part of [".turns", ".scroll"]) partOf(figure, part).replaceWith(partOf(drawn, part));
  figure.dispatchEvent(new Event(redrawn));
}
