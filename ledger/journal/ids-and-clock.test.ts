import { describe, expect, test } from "vitest";
import { eventsFile, expense, id, testIdsAndClock } from "../testing/event-fixtures.ts";
import { createIdsAndClock, createIdsAndClockFactory } from "./ids-and-clock.ts";
import { seededBits } from "./uuidv7.ts";

const first = expense({ event: id("e1"), expense: id("1"), minor: 5n });
const second = { ...first, id: id("e2"), at: "2026-10-04T00:00:00.000Z" };

/** Returns the timestamp and the first two ids generated for an event. */
function getTimeAndIds(
  events: ReturnType<typeof eventsFile>,
  event: typeof first,
): readonly string[] {
  const { now, newId } = createIdsAndClockFactory(events, testIdsAndClock("live"))(event);
  return [now(), newId(), newId()];
}

describe("ids and timestamps for an event", () => {
  test("depend only on the seed and the event, if the events file has a replay seed", () => {
    const replay = eventsFile(first, second);
    const otherSeed = { ...replay, replay: { seed: "another" } };
    expect(getTimeAndIds(replay, second)).toEqual(getTimeAndIds(eventsFile(second), second));
    expect(getTimeAndIds(replay, second)[0]).toBe(second.at);
    const ids = [
      ...getTimeAndIds(replay, first),
      ...getTimeAndIds(otherSeed, first),
      ...getTimeAndIds(replay, { ...second, at: first.at }),
    ].filter((text) => text !== first.at);
    expect(new Set(ids).size).toBe(6);
  });

  test("come from the real clock and id generator, in sequence, if the events file has no replay seed", () => {
    const { replay: _, ...liveFile } = eventsFile(first);
    const getIdsAndClock = createIdsAndClockFactory(liveFile, testIdsAndClock("live"));
    const [firstId, secondId] = [getIdsAndClock(first).newId(), getIdsAndClock(second).newId()];
    const reference = testIdsAndClock("live");
    expect([firstId, secondId]).toEqual([reference.newId(), reference.newId()]);
  });
});

test("timestamps are formatted in UTC with milliseconds", () => {
  const { now } = createIdsAndClock(() => 1_790_000_000_001, seededBits("a"));
  expect(now()).toBe("2026-09-21T14:13:20.001Z");
});
