import { randomBytes, randomInt } from "node:crypto";
import { expect, test } from "vitest";
import {
  formatViolation,
  isPassing,
  type SimulatedCall,
  simulateRace,
} from "./simulated-race.testing.ts";

let time = Date.UTC(2030, 0, 1);
const hash = () => `$2b$10$${randomBytes(39).toString("base64")}`;

test.for<[string, () => string, string?]>([
  ["a placeholder", hash, "x"],
  ["a key that contains a time", () => `${time++}.${hash()}`],
  ["a six-digit code", () => `${randomInt(100_000, 1_000_000)}`],
  ["a member of JSON", () => JSON.stringify({ api: { key: hash() }, at: new Date(time++) })],
  ["null in JSON", () => JSON.stringify({ key: hash() }), '{"key": null}'],
  ["a key of JSON", () => JSON.stringify({ [hash()]: true })],
  ["an array element", () => `{${hash()},${hash()}}`],
])(
  "a stale save that restores %s fails and names the column, and its fix passes",
  async ([, create, initial = create()]) => {
    const race = (isStale: boolean) => {
      const call: SimulatedCall = (slot, name) => {
        if (name === "ana") slot.save(create());
        else slot.save(isStale ? slot.seen : undefined);
        return "saved";
      };
      return simulateRace(call, { initial });
    };
    expect(formatViolation(await race(true))).toMatch(
      /^values: .*slots.holder gets a replaced value back/,
    );
    expect(isPassing(await race(false))).toBe(true);
  },
);
