import { readdirSync, readFileSync } from "node:fs";
import { decodeRace, type Race } from "@receipts/formats/solver/race.ts";
import { turnsAt } from "@receipts/formats/solver/race-walk.ts";
import { describe, expect, test } from "vitest";
import { languages } from "../../i18n/language.ts";
import { htmlOf } from "../../markup/html.ts";
import { courseOf, standings } from "./course.ts";
import { type Choices, turnsOf } from "./orders.ts";
import { racePart, racePartNames } from "./race-parts.ts";
import { clearestOrder, type Moment, momentOf } from "./shown-race.ts";
import { shownRace } from "./site-race.ts";

const folder = new URL("../../../lib/formats/solver/golden/races/", import.meta.url);
const races = readdirSync(folder).map((file) => ({
  run: `race/${file.replace(".json", "")}`,
  race: decodeRace(readFileSync(new URL(file, folder), "utf8")),
}));

function raceOf(name: string): Race {
  const found = races.find(({ run }) => run === `race/${name}`);
  if (found === undefined) throw new Error(`no ${name}`);
  return found.race;
}

function momentIn(name: string, choices: Choices, level = 0): Moment {
  const shown = shownRace(raceOf(name), { language: "en", run: `race/${name}`, document: "#" });
  return momentOf(shown, { level, choices, tried: new Set(), isRevealed: false });
}

function textOf(moment: Moment, part: (typeof racePartNames)[number]): string {
  return htmlOf(racePart(part, moment, "played"))
    .replace(/<[^>]*>/g, "")
    .trim();
}

/** Every whole order, found by taking each turn that is possible. */
function taken(race: Race, node: number): readonly Choices[] {
  const turns = turnsAt(race, node);
  if (turns.length === 0) return [[]];
  return turns.flatMap(({ who, next }) => taken(race, next).map((rest) => [who, ...rest]));
}

test.for(races)("$run: orders are numbered as they are when each is taken", ({ race, run }) => {
  const shown = shownRace(race, { language: "en", run, document: "#" });
  for (const [level, { start }] of race.levels.entries()) {
    const { orders } = momentOf(shown, { level, choices: [], tried: new Set(), isRevealed: false });
    for (const [number, order] of taken(race, start).entries()) {
      expect(orders.orderAt(BigInt(number))).toEqual(order);
      expect(orders.firstWith(order)).toBe(BigInt(number));
    }
  }
});

test("nobody can be chosen who waits, is done or is not there", () => {
  const race = raceOf("last-ticket");
  const start = race.levels[0]?.start ?? 0;
  expect(turnsOf(race, start, [0, 0, 1, 1])).toHaveLength(4);
  expect(turnsOf(race, start, [0, 0, 1, 1, 1])).toBeUndefined();
  expect(turnsOf(race, start, [0, 0, 0, 0, 0])).toBeUndefined();
  expect(turnsOf(race, start, [2])).toBeUndefined();
});

describe("the last ticket", () => {
  test("both look, and from there it is too late", () => {
    const moment = momentIn("last-ticket", [0, 1]);
    expect(courseOf(moment).map(({ isLate }) => isLate)).toEqual([false, true]);
    expect(textOf(moment, "says")).toMatch(
      /^Too late\. All \d+ remaining interleavings sell the ticket twice\.$/,
    );
  });

  test("one that waits is answered in the turn that lets it go on", () => {
    const moment = momentIn("last-ticket", [0, 1, 0, 1, 0]);
    expect(standings(moment).map(({ tag }) => tag)).toEqual(["next", "waits"]);
    const boxes = courseOf(momentIn("last-ticket", [0, 1, 0, 1, 0, 0])).map(({ boxes: both }) =>
      both.map((box) => box?.says),
    );
    expect(boxes).toEqual([
      ["sees 1", undefined],
      [undefined, "sees 1"],
      ["takes one", undefined],
      [undefined, "blocked"],
      ["pays", "blocked"],
      ["commits", "takes one"],
    ]);
  });

  test("what others see changes with a commit, and with nothing else", () => {
    const drawn = courseOf(momentIn("last-ticket", [0, 0, 0, 0, 1, 1, 1, 1]));
    expect(drawn.map(({ values }) => values.join(" "))).toEqual([
      ...["1 –", "1 –", "1 –"],
      ...["0 ana", "0 ana", "0 ana", "0 ana", "0 ana"],
    ]);
    expect(drawn.filter(({ isChanged }) => isChanged)).toHaveLength(1);
  });

  test("the end says what came of it, and who got an error", () => {
    const [committed, repeatable] = raceOf("last-ticket").levels;
    const clearest = committed?.outcomes[0]?.clearest ?? [];
    expect(textOf(momentIn("last-ticket", clearest), "says")).toBe(
      "Sold twice. PostgreSQL reported no error.",
    );
    const refused = repeatable?.outcomes[0]?.clearest ?? [];
    expect(textOf(momentIn("last-ticket", refused, 1), "says")).toMatch(
      /^Sold once\. Ana was aborted: serialization failure \(40001\)\.$/,
    );
  });

  test("the fact counts the orders of the level", () => {
    expect(textOf(momentIn("last-ticket", []), "fact")).toBe(
      "22 of the 24 interleavings sell the ticket twice. Find the 2 that don’t.",
    );
    expect(textOf(momentIn("last-ticket", [], 1), "fact")).toBe(
      "None of the 24 interleavings sells the ticket twice. In 22 of them, PostgreSQL aborts a transaction instead.",
    );
  });
});

test("a box shows a value that looks like a replacement pattern as it is", () => {
  const race = decodeRace(JSON.stringify(raceOf("last-ticket")).replaceAll('[["1"]]', '[["$$&"]]'));
  const shown = shownRace(race, { language: "en", run: "race/last-ticket", document: "#" });
  const moment = momentOf(shown, { level: 0, choices: [0], tried: new Set(), isRevealed: false });
  expect(courseOf(moment)[0]?.boxes[0]?.says).toBe("sees $&");
});

test("where a lock mends the race, the order to see is one in which somebody waits for it", () => {
  const { shown } = momentIn("last-ticket-for-update", []);
  const waiting = courseOf(momentIn("last-ticket-for-update", clearestOrder(shown, 0)));
  expect(waiting.map(({ boxes }) => boxes.map((box) => box?.says)).slice(0, 4)).toEqual([
    ["sees 1", undefined],
    [undefined, "blocked"],
    ["takes one", "blocked"],
    ["pays", "blocked"],
  ]);
});

test.for(races)(
  "$run is drawn at every node, in each language, also without a story",
  ({ race, run }) => {
    for (const language of languages) {
      for (const name of [run, "race/nobody-wrote-of-this"]) {
        const shown = shownRace(race, { language, run: name, document: "#" });
        for (const [level, { outcomes }] of race.levels.entries()) {
          for (const { clearest } of outcomes) {
            for (const upTo of [0, 1, clearest.length]) {
              const choices = clearest.slice(0, upTo);
              const moment = momentOf(shown, {
                level,
                choices,
                tried: new Set(),
                isRevealed: true,
              });
              const drawn = racePartNames.map((part) => textOf(moment, part)).join(" ");
              expect(drawn).not.toMatch(/undefined|#|NaN/);
            }
          }
        }
      }
    }
  },
);
