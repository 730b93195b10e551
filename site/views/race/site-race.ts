import type { Race } from "@receipts/formats/solver/race.ts";
import { ordersLeft } from "@receipts/formats/solver/race-walk.ts";
import type { Language } from "../../i18n/language.ts";
import { raceStory } from "../../i18n/race-stories.ts";
import { raceWords } from "../../i18n/race-words.ts";
import { changing, type ShownRace } from "./shown-race.ts";

export type Asked = {
  readonly language: Language;
  readonly run: string;
  readonly document: string;
};

/** Prepares a race for a page of the site, in its language and with its story. */
export function shownRace(race: Race, { language, run, document }: Asked): ShownRace {
  const words = raceWords[language];
  const rule = race.rules.map(({ name }) => name).join("; ");
  const story = raceStory(language, run) ?? {
    failing: words.failing,
    broken: words.broken(rule),
    kept: words.kept(rule),
  };
  return {
    race,
    words,
    story,
    names: race.transactions.map((name) => name.slice(0, 1).toUpperCase() + name.slice(1)),
    watched: story.watched ?? changing(race),
    left: ordersLeft(race),
    document,
  };
}
