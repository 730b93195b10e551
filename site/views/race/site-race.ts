import type { Language } from "@receipts/formats/site/languages.ts";
import type { Race } from "@receipts/formats/solver/race.ts";
import { countInterleavings } from "@receipts/formats/solver/race-walk.ts";
import { raceMessages } from "../../i18n/messages/race.ts";
import { getRaceLabels } from "../../i18n/messages/race-labels.ts";
import { findChangingColumns, type RaceView } from "./race-view.ts";

export type RaceViewOptions = {
  readonly language: Language;
  readonly run: string;
  readonly document: string;
};

/** Prepares a race for a page of the site, with the page's language and the race's own labels. */
export function createRaceView(
  race: Race,
  { language, run, document: documentUrl }: RaceViewOptions,
): RaceView {
  const messages = raceMessages[language];
  const rule = race.rules.map(({ name }) => name).join("; ");
  const labels = getRaceLabels(language, run) ?? {
    failing: messages.failing,
    broken: messages.broken(rule),
    passed: messages.passed(rule),
  };
  return {
    race,
    messages,
    labels,
    names: race.transactions.map((name) => name.slice(0, 1).toUpperCase() + name.slice(1)),
    watchedColumns: labels.watched ?? findChangingColumns(race),
    remainingCounts: countInterleavings(race),
    documentUrl,
  };
}
