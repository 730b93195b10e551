import type { Race, RaceStatement } from "@receipts/formats/solver/race.ts";
import { committedTables, ordersLeft } from "@receipts/formats/solver/race-walk.ts";
import type { Watched } from "../../../i18n/race-stories.ts";
import { raceWords, type StatementWords } from "../../../i18n/race-words.ts";
import { valuesIn } from "../course.ts";
import { changing, type ShownRace } from "../shown-race.ts";

/** The board has room for this many committed columns, each with this many characters. */
const watchedMax = 3;
const watchedCharactersMax = 16;
const boxValuesMax = 5;

/** Prepares a user's race for the player. It has no story, so the words come from its statements. */
export function reportedRace(race: Race): ShownRace {
  const wide = wideStatements(race);
  return {
    race,
    words: { ...raceWords.en, isRefused: "fails", wasRefused: "is done, after an error" },
    story: {
      deeds: race.statements
        .map((statement, at) => deedOf(race, statement, wide.has(at)))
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

/** Returns the indexes of the statements whose answers have too many values for a box. */
function wideStatements({ nodes, answers }: Race): ReadonlySet<number> {
  const isWide = answers.map((all) =>
    all.some(([, answer]) => "done" in answer && (answer.rows?.flat().length ?? 0) > boxValuesMax),
  );
  const turns = nodes.flatMap((node) => (Array.isArray(node) ? node : []));
  return new Set(turns.filter(([, , answer]) => isWide[answer]).map(([, statement]) => statement));
}

/** Describes a statement by its verb and the first table that it names. */
function deedOf({ tables }: Race, { text }: RaceStatement, isWide: boolean): StatementWords {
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
  if (table === undefined) return { ...deed, starts, did: isWide ? deed.next : deed.did };
  const next = `${deed.next} ${table}`;
  const did = deed.did.includes("#") && !isWide ? `${next}: #` : next;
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
