import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { decodeRace, encodeRace } from "./race.ts";
import { countInterleavings, getOutgoingSteps, walkInterleaving } from "./race-graph.ts";

const directory = new URL("golden/races/", import.meta.url);
const samples = readdirSync(directory).map((name) => {
  const text = readFileSync(new URL(name, directory), "utf8");
  return { name, text, race: decodeRace(text) };
});

test.for(samples)(
  "the race result $name round-trips to the same text, with each step on one line",
  ({ text, race }) => {
    expect(encodeRace(race)).toBe(text);
    expect(text).toMatch(/^ {6}\[\d+, \d+, \d+, \d+, \d+\],?$/m);
  },
);

test("encodeRace puts a list of scalars on one line, even if its strings contain brackets, quotes or line breaks", () => {
  const [{ race } = { race: undefined }] = samples;
  if (race === undefined) throw new Error("no sample");
  const trickyValues = ['a "b", [\n  "c"\n ]', "\\", "", "]", null, "[ 1, 2 ]"];
  const text = encodeRace({ ...race, contents: [[trickyValues]] });
  expect(text).toContain(
    `      [${trickyValues.map((each) => JSON.stringify(each)).join(", ")}]\n`,
  );
  expect(decodeRace(text).contents).toEqual([[trickyValues]]);
});

test.for(samples)(
  "countInterleavings on $name gives the same counts as enumerating every interleaving",
  ({ race }) => {
    const counts = countInterleavings(race);
    const enumerateEnds = (node: number): readonly number[] => {
      const steps = getOutgoingSteps(race, node);
      return steps.length === 0 ? [node] : steps.flatMap(({ nextNode }) => enumerateEnds(nextNode));
    };
    for (const { start, orders: interleavingCount, broken, outcomes } of race.levels) {
      expect(counts[start]).toEqual({
        total: BigInt(interleavingCount ?? ""),
        broken: BigInt(broken ?? ""),
      });
      const ends = enumerateEnds(start);
      expect(String(ends.length)).toBe(interleavingCount);
      for (const outcome of outcomes) {
        const end = { broken: outcome.broken, ends: outcome.ends };
        const matching = ends.filter(
          (node) => JSON.stringify(race.nodes[node]) === JSON.stringify(end),
        );
        expect(String(matching.length)).toBe(outcome.orders);
        const last = walkInterleaving(race, start, outcome.clearest).at(-1);
        expect(race.nodes[last?.nextNode ?? -1]).toEqual(end);
      }
    }
  },
);

test("walkInterleaving throws and names the blocked transaction when given an impossible interleaving", () => {
  const ticketRace = samples.find(({ name }) => name === "last-ticket.json")?.race;
  if (ticketRace === undefined) throw new Error("no sample");
  const start = ticketRace.levels[0]?.start ?? -1;
  expect(() => walkInterleaving(ticketRace, start, [0, 0, 1, 1, 1])).toThrow(
    "ben can't go after 4 turns",
  );
});
