import { readFileSync } from "node:fs";
import { decodeRace } from "@receipts/formats/solver/race.ts";
import { describe, expect, test } from "vitest";
import { languages } from "../../i18n/language.ts";
import { htmlOf } from "../../markup/html.ts";
import { clearestIndex, finishedOrders, waitingChangesNothing } from "./finished-orders.ts";
import { orderPart, orderPartNames } from "./order-parts.ts";

const accepted = new URL("../../../accepted/", import.meta.url);
const textOf = (name: string) => readFileSync(new URL(name, accepted), "utf8");
const raceOf = (run: string) => decodeRace(textOf(`race/${run}/race.json`));

/** A race, and the model that counts the same orders in another way. */
const counted = [
  ["relay-by-number", "outbox-by-id"],
  ["relay-below-watermark", "overtaking"],
  ["relay-lock-first", "overtaking-mended"],
] as const;

describe.each(counted)("%s", (run, model) => {
  const race = raceOf(run);
  const orders = finishedOrders(race);

  test("has the orders that the model has, and fails in as many", () => {
    const { explored, properties } = JSON.parse(textOf(`interleaving/${model}/interleaving.json`));
    expect(orders.length).toBe(Number(explored.interleavings));
    expect(orders.filter((it) => it.isBroken).length).toBe(Number(properties[0].interleavings));
    expect(new Set(orders.map(({ steps }) => steps.map(({ who }) => who).join())).size).toBe(
      orders.length,
    );
    expect(waitingChangesNothing(race)).toBe(true);
  });

  test.each(languages)("is told whole in %s", (language) => {
    for (const at of orders.keys()) {
      const shown = { language, run: `race/${run}`, orders, at };
      const html = orderPartNames.map((part) => htmlOf(orderPart(part, shown))).join("");
      expect(html).not.toMatch(/undefined|#(?!\w)|NaN/);
    }
  });
});

test("the failing order shows who waited, and what the relay gives out", () => {
  const orders = finishedOrders(raceOf("relay-below-watermark"));
  const at = clearestIndex(orders);
  expect(orders[at]?.isBroken).toBe(true);
  const shown = { language: "en", run: "race/relay-below-watermark", orders, at } as const;
  const board = htmlOf(orderPart("board", shown));
  expect(board).toContain("blocked");
  expect(board.match(/box wrong[^>]*>.*?correction, then expense/)).not.toBeNull();
  expect(htmlOf(orderPart("says", shown))).toContain("It took ID 1, then blocked on the lock.");
});

test.each([
  ["the same", 0, true],
  ["another", 1, false],
] as const)("where who waits leads to %s end, that is seen", (_, end, isSame) => {
  const done = { done: "SELECT 1" };
  const race = decodeRace(
    JSON.stringify({
      ...raceOf("relay-lock-first"),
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
        // The second transaction goes when the first has ended, or waits for that before.
        [[1, 0, 1, 0, 0]],
        [[0, 0, 3, 0, end]],
        [
          [0, 0, 0, 0, 2],
          [1, 0, 2, 0, 3],
        ],
        [[0, 0, 0, 0, 4]],
      ],
    }),
  );
  const [level] = race.levels;
  const started = { ...race, levels: level === undefined ? [] : [{ ...level, start: 5 }] };
  expect(finishedOrders(started)).toHaveLength(1);
  expect(waitingChangesNothing(started)).toBe(isSame);
});
