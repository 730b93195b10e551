import { readFileSync } from "node:fs";
import { languages } from "@receipts/formats/site/languages.ts";
import { decodeRace } from "@receipts/formats/solver/race.ts";
import { describe, expect, test } from "vitest";
import { renderHtml } from "../../markup/html.ts";
import {
  findBestExampleIndex,
  isIndependentOfWaitTiming,
  listCompletedInterleavings,
} from "./completed-interleavings.ts";
import { explorerPartNames, renderExplorerPart } from "./explorer-parts.ts";

const accepted = new URL("../../../accepted/", import.meta.url);
const readAccepted = (name: string) => readFileSync(new URL(name, accepted), "utf8");
const loadRace = (run: string) => decodeRace(readAccepted(`race/${run}/race.json`));

/**
 * Pairs of a race recorded on PostgreSQL and the model-checked scenario that counts the same interleavings
 * independently.
 */
const racesWithModels = [
  ["relay-by-number", "outbox-by-id"],
  ["relay-by-xid", "outbox-below-watermark"],
  ["relay-below-watermark", "overtaking"],
  ["relay-lock-first", "overtaking-mended"],
] as const;

describe.each(racesWithModels)("the race %s", (run, model) => {
  const race = loadRace(run);
  const interleavings = listCompletedInterleavings(race);

  test("has as many interleavings and failures on PostgreSQL as the model checker finds", () => {
    const { explored, properties } = JSON.parse(
      readAccepted(`interleaving/${model}/interleaving.json`),
    );
    expect(interleavings.length).toBe(Number(explored.interleavings));
    expect(interleavings.filter((interleaving) => interleaving.isBroken).length).toBe(
      Number(properties[0].interleavings),
    );
    expect(
      new Set(
        interleavings.map(({ steps }) =>
          steps.map(({ participantIndex }) => participantIndex).join(),
        ),
      ).size,
    ).toBe(interleavings.length);
    expect(isIndependentOfWaitTiming(race)).toBe(true);
  });

  test.each(languages)("renders every interleaving in %s without missing text", (language) => {
    for (const selectedIndex of interleavings.keys()) {
      const view = { language, run: `race/${run}`, interleavings, selectedIndex };
      const html = explorerPartNames
        .map((part) => renderHtml(renderExplorerPart(part, view)))
        .join("");
      expect(html).not.toMatch(/undefined|#(?!\w)|NaN/);
    }
  });
});

test("the race explorer shows the blocked transaction and the order of event delivery in a failing interleaving", () => {
  const interleavings = listCompletedInterleavings(loadRace("relay-below-watermark"));
  const selectedIndex = findBestExampleIndex(interleavings);
  expect(interleavings[selectedIndex]?.isBroken).toBe(true);
  const view = {
    language: "en",
    run: "race/relay-below-watermark",
    interleavings,
    selectedIndex,
  } as const;
  const board = renderHtml(renderExplorerPart("board", view));
  expect(board).toContain("blocked");
  expect(board.match(/box wrong[^>]*>.*?correction, then expense/)).not.toBeNull();
  expect(renderHtml(renderExplorerPart("says", view))).toContain(
    "It took transaction ID 1, but the expense, with ID 2, asked for the lock first.",
  );
});

test.each([
  ["the same", 0, true],
  ["a different", 1, false],
] as const)(
  "isIndependentOfWaitTiming detects that blocking on a lock leads to %s outcome",
  (_, endNode, isIndependent) => {
    const done = { done: "SELECT 1" };
    const race = decodeRace(
      JSON.stringify({
        ...loadRace("relay-lock-first"),
        answers: [
          [[0, done]],
          [[1, done]],
          [],
          [
            [0, done],
            [1, done],
          ],
        ],
        nodes: [
          { broken: [], ends: ["ok", "ok"] },
          { broken: [0], ends: ["ok", "ok"] },
          // The second transaction either runs after the first has ended, or starts earlier and waits for it.
          [[1, 0, 1, 0, 0]],
          [[0, 0, 3, 0, endNode]],
          [
            [0, 0, 0, 0, 2],
            [1, 0, 2, 0, 3],
          ],
          [[0, 0, 0, 0, 4]],
        ],
      }),
    );
    const [level] = race.levels;
    const raceWithStart = { ...race, levels: level === undefined ? [] : [{ ...level, start: 5 }] };
    expect(listCompletedInterleavings(raceWithStart)).toHaveLength(1);
    expect(isIndependentOfWaitTiming(raceWithStart)).toBe(isIndependent);
  },
);
