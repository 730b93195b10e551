import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { decodeRace, encodeRace } from "./race.ts";
import { ordersLeft, turnsAt, walk } from "./race-walk.ts";

const folder = new URL("golden/races/", import.meta.url);
const samples = readdirSync(folder).map((name) => {
  const text = readFileSync(new URL(name, folder), "utf8");
  return { name, text, race: decodeRace(text) };
});

test.for(samples)("$name has one text, in which a turn takes one line", ({ text, race }) => {
  expect(encodeRace(race)).toBe(text);
  expect(text).toMatch(/^ {6}\[\d+, \d+, \d+, \d+, \d+\],?$/m);
});

test("a list of plain values takes one line whatever its texts hold", () => {
  const [{ race } = { race: undefined }] = samples;
  if (race === undefined) throw new Error("no sample");
  const odd = ['a "b", [\n  "c"\n ]', "\\", "", "]", null, "[ 1, 2 ]"];
  const text = encodeRace({ ...race, contents: [[odd]] });
  expect(text).toContain(`      [${odd.map((each) => JSON.stringify(each)).join(", ")}]\n`);
  expect(decodeRace(text).contents).toEqual([[odd]]);
});

test.for(samples)("$name: orders are counted as by taking each", ({ race }) => {
  const left = ordersLeft(race);
  const taken = (node: number): readonly number[] => {
    const turns = turnsAt(race, node);
    return turns.length === 0 ? [node] : turns.flatMap(({ next }) => taken(next));
  };
  for (const { start, orders, broken, outcomes } of race.levels) {
    expect(left[start]).toEqual({ all: BigInt(orders ?? ""), broken: BigInt(broken ?? "") });
    const ends = taken(start);
    expect(String(ends.length)).toBe(orders);
    for (const outcome of outcomes) {
      const end = { broken: outcome.broken, ends: outcome.ends };
      const alike = ends.filter((node) => JSON.stringify(race.nodes[node]) === JSON.stringify(end));
      expect(String(alike.length)).toBe(outcome.orders);
      const last = walk(race, start, outcome.clearest).at(-1);
      expect(race.nodes[last?.next ?? -1]).toEqual(end);
    }
  }
});

test("who can't go is named", () => {
  const ticket = samples.find(({ name }) => name === "last-ticket.json")?.race;
  if (ticket === undefined) throw new Error("no sample");
  const start = ticket.levels[0]?.start ?? -1;
  expect(() => walk(ticket, start, [0, 0, 1, 1, 1])).toThrow("ben can't go after 4 turns");
});
