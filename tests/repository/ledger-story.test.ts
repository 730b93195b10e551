import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

// The ledger article follows one trip, so its runs must not invent bills or change their amounts.

const readEvents = (name: string): readonly unknown[] =>
  JSON.parse(readFileSync(new URL(`../../content/demos/ledger/${name}`, import.meta.url), "utf8"))
    .events;
const trip = readEvents("kyoto/events.json");

test.each([
  ["kyoto/first-bills.json", 5],
  ["forgery/events.json", 5],
  ["forgery/corrected.json", 6],
])("%s has the trip's first %i events", (name, count) => {
  expect(readEvents(name)).toEqual(trip.slice(0, count));
});

test.each(["aborted", "parked", "refusals"])(
  "the script in %s/ uses only the trip's events",
  (directory) => {
    expect(trip).toEqual(expect.arrayContaining([...readEvents(`${directory}/script.json`)]));
  },
);

test("the script in deliveries/ uses only the trip's events, and then a bill that reuses a key", () => {
  const events = readEvents("deliveries/script.json");
  expect(trip).toEqual(expect.arrayContaining(events.slice(0, -1)));
  const { expense, version, total } = events.at(-1) as Record<string, unknown>;
  expect(trip).toContainEqual(expect.objectContaining({ expense, version }));
  expect(trip).not.toContainEqual(expect.objectContaining({ expense, version, total }));
});
