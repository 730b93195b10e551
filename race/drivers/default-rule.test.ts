import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { splitClockTicks } from "../common/times.ts";
import {
  formatViolation,
  isPassing,
  returnOrThrow,
  type SimulatedCall,
  simulateRace,
} from "./simulated-race.testing.ts";

class Sealed {
  readonly kind = "result";
}

const byReads = /^response: .*gets another query result/;

test.for<[string, (isGranted: boolean) => unknown, RegExp]>([
  [
    "its decision beside a token",
    (ok) => ({ ok, token: randomUUID() }),
    /^response: .*returns ok: true instead of ok: false/,
  ],
  [
    "a map with a bigint",
    (ok) => new Map([["n", BigInt(ok)]]),
    /^response: .*returns 0.1: 1 instead/,
  ],
  ["a token or null", (ok) => (ok ? randomUUID() : null), /^response: .*instead of null/],
  [
    "nothing or throws",
    (ok) => (ok ? undefined : new Error("taken")),
    /^response: .*success instead of Error: taken/,
  ],
  ["only a token", () => ({ token: randomUUID() }), byReads],
  ["an object with random keys", () => ({ [randomUUID()]: 1 }), byReads],
  ["an instance of a class", () => [1, new Sealed()], byReads],
])("a code that is redeemed twice fails if the call returns %s", async ([, toValue, expected]) => {
  const redeem: SimulatedCall = (slot) => {
    slot.save("used");
    return returnOrThrow(toValue(slot.seen === "free"));
  };
  expect(formatViolation(await simulateRace(redeem))).toMatch(expected);
});

const day = 86_400_000;

const timeFormats: [string, (time: number) => string][] = [
  ["a Unix time", String],
  ["JSON", (time) => `{"until": ${time}}`],
];

test.for(timeFormats)(
  "a lost extension of an expiry in %s fails, and one from a current read passes",
  async ([, format]) => {
    let now = Date.UTC(2030, 0, 1);
    const race = (isStale: boolean) => {
      const extend: SimulatedCall = (slot) => {
        const until = Number(/\d+/.exec(isStale ? slot.seen : slot.read())?.[0]);
        slot.save(format(Math.max(until, now++) + 30 * day));
        return "extended";
      };
      return simulateRace(extend, { initial: format(0) });
    };
    expect(formatViolation(await race(true))).toMatch(
      /^values: .*slots.holder is about 30 days too early/,
    );
    expect(isPassing(await race(false))).toBe(true);
  },
);

test.for(timeFormats)(
  "a change by a second in %s is a tick of the clock, and one by a day is not",
  ([, format]) => {
    const start = Date.UTC(2030, 0, 1);
    const countTicks = (ms: number) =>
      splitClockTicks({ removed: [[format(start)]], added: [[format(start + ms)]] }).ticks.length;
    expect([1000, day].map(countTicks)).toEqual([1, 0]);
  },
);
