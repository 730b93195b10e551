import type { Race, RaceStatement } from "@receipts/formats/solver/race.ts";
import { committedTables, ordersLeft } from "@receipts/formats/solver/race-walk.ts";
import type { Watched } from "../../../i18n/race-stories.ts";
import { raceWords, type StatementWords } from "../../../i18n/race-words.ts";
import { valuesIn } from "../course.ts";
import { changing, type ShownRace } from "../shown-race.ts";

/** The board has room for this many committed columns, each with this many characters. */
const watchedMax = 3;
const watchedCharactersMax = 16;

/** Prepares a user's race for the player. It has no story, so the words come from its statements. */
export function reportedRace(race: Race): ShownRace {
  return {
    race,
    words: { ...raceWords.en, isRefused: "fails", wasRefused: "is done, after an error" },
    story: {
      deeds: race.statements
        .map((statement) => deedOf(race, statement))
        // One statement may be a prefix of another.
        .sort((one, other) => other.starts.length - one.starts.length),
      failing: { one: "fails", many: "fail" },
      broken: "fails",
      kept: "passes",
    },
    names: race.transactions,
    watched: watchedIn(race),
    left: ordersLeft(race),
    document: "",
  };
}

/** Adapts the words to a level without counts, where a call that has no next turn may not be done. */
export function uncounted(shown: ShownRace): ShownRace {
  const unknown = "has no recorded next step";
  return { ...shown, words: { ...shown.words, isDone: unknown, wasRefused: unknown } };
}

/** Describes a statement by its verb and the first table that it names. */
function deedOf({ tables }: Race, { text }: RaceStatement): StatementWords {
  const starts = text.trimStart().toLowerCase();
  const sql = starts.replace(/^(?:\s|\/\*.*?\*\/|--[^\n]*\n)+/s, "");
  const deed = raceWords.en.deeds.find((it) => it.starts !== "" && sql.startsWith(it.starts));
  if (deed === undefined) {
    const [first = "runs"] = /^-- step: [^#]*|^\w+/.exec(sql) ?? [];
    const word = first.replace("-- ", "");
    return { starts, next: word, did: word, nothing: word };
  }
  const table = [...sql.matchAll(/\b(?:from|into|update)\s+(?:"?\w+"?\.)?"?(\w+)/g)]
    .map(([, name]) => name)
    .find((name) => tables.some((it) => it.name.toLowerCase().split(".").at(-1) === name));
  if (table === undefined) return { ...deed, starts };
  const next = `${deed.next} ${table}`;
  const did = deed.did.includes("#") ? `${next}: #` : next;
  return { starts, next, did, nothing: `${next}: no rows` };
}

/** Returns the changing columns if they fit below the board, and otherwise none. */
function watchedIn(race: Race): readonly Watched[] {
  const watched = changing(race);
  const fits = (state: number) =>
    valuesIn(watched, committedTables(race, state)).every(
      ({ length }) => length <= watchedCharactersMax,
    );
  return watched.length <= watchedMax && race.committed.every((_, at) => fits(at)) ? watched : [];
}
