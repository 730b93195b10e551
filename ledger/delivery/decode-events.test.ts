import { encodeEvents } from "@receipts/formats/ledger/events.ts";
import { describe, expect, test } from "vitest";
import {
  eventsFile,
  exchange,
  exchangeReversal,
  expense,
  id,
  settlement,
} from "../testing/event-fixtures.ts";
import { decodeEvents } from "./decode-events.ts";

const validFile = encodeEvents(
  eventsFile(
    expense({ event: id("e1"), expense: id("1"), minor: 9_007_199_254_740_993n }),
    settlement(id("51"), { event: id("e2"), minor: 5n }),
  ),
);

test("an events file round-trips byte for byte, including amounts above 2^53", () => {
  const decoded = decodeEvents(validFile);
  expect(decoded.ok && encodeEvents(decoded.value)).toBe(validFile);
  const event = decoded.ok ? decoded.value.events[0] : undefined;
  expect(event?.type === "expense.created" && event.total.minor).toBe(9_007_199_254_740_993n);
});

test("version 2 of the events format accepts the events of version 1, and also exchange events", () => {
  expect(decodeEvents(validFile.replace("events/1", "events/2")).ok).toBe(true);
  const details = { event: id("e3"), minor: 2000n, into: "INR" };
  const version2File = encodeEvents({
    ...eventsFile(exchange(id("71"), details), exchangeReversal(id("e4"), id("71"))),
    schema: "evenly.events/2",
  });
  const decoded = decodeEvents(version2File);
  expect(decoded.ok && encodeEvents(decoded.value)).toBe(version2File);
});

describe("decodeEvents reports the JSON path, the expected value, the actual value and a hint for an invalid file", () => {
  test.each([
    [
      '"minor": "9007199254740993"',
      '"minor": 9007199254740993',
      '$.events[0].total.minor: expected a whole number as text, such as "48000" or "-5" (a JSON number loses digits past 2^53), found the number 9007199254740993. Write it in quotes.',
    ],
    [
      '"minor": "5"',
      '"minor": "5.0"',
      '$.events[1].amount.minor: expected a whole number as text, such as "48000" or "-5" (a JSON number loses digits past 2^53), found "5.0". Correct the value.',
    ],
    [
      '"minor": "5"',
      '"minor": "9223372036854775808"',
      '$.events[1].amount.minor: expected minor units between -9223372036854775807 and 9223372036854775807, the range of an int64, found "9223372036854775808". Correct the value.',
    ],
    [
      '"date": "2026-10-03"',
      '"date": "2026-02-30"',
      '$.events[0].date: expected a valid date in the format 2026-10-03, found "2026-02-30". Correct the value.',
    ],
    [
      '"at": "2026-10-03T09:12:00.000Z"',
      '"at": "2026-10-03T09:12:00Z"',
      '$.events[0].at: expected a UTC timestamp with milliseconds in the format 2026-10-03T09:12:00.000Z, found "2026-10-03T09:12:00Z". Correct the value.',
    ],
    [
      '"mode": "equal"',
      '"mode": "even"',
      '$.events[0].split.mode: expected "equal" or "exact" or "shares" or "percent" or "adjustments", found "even". Correct the value.',
    ],
    [
      '"title": "Supper",',
      "",
      "$.events[0].title: expected one line of 1 to 200 characters without leading or trailing spaces, found nothing. Add the field.",
    ],
    [
      '"title": "Supper"',
      '"title": "Supper", "colour": "red"',
      '$.events[0].colour: expected no field of this name, found "red". Remove the field or correct its name.',
    ],
    [
      '"type": "settlement.recorded"',
      '"type": "settlement"',
      '$.events[1].type: expected "expense.created" or "expense.amended" or "expense.deleted" or "settlement.recorded" or "settlement.reversed" or "write_off.recorded", found "settlement". Correct the value.',
    ],
    [
      '"version": 1',
      '"version": 2',
      "$.events[0].version: expected 1, because a new expense starts at version 1, found the number 2. Correct the value.",
    ],
    [
      '"currency": "EUR"',
      '"currency": "Euro"',
      '$.events[0].total.currency: expected an ISO 4217 code of three capital letters, such as JPY, found "Euro". Correct the value.',
    ],
    [
      '"evenly.events/1"',
      '"evenly.events/3"',
      '$.schema: expected "evenly.events/1" or "evenly.events/2", found "evenly.events/3". Correct the value.',
    ],
    [
      '"mode": "equal"',
      '"mode": "equal", "remainder": "in_turns"',
      '$.schema: expected "evenly.events/2", because the file uses features that version 1 lacks, found "evenly.events/1". Correct the value.',
    ],
  ])("%s -> %s", (before, after, message) => {
    expect(validFile).toContain(before);
    const decoded = decodeEvents(validFile.replace(before, after));
    if (decoded.ok || decoded.error.code !== "shape") throw new Error("it was read");
    const { path, expected, found, mend: hint } = decoded.error;
    expect(`${path}: expected ${expected}, found ${found}. ${hint}`).toBe(message);
  });

  test("invalid JSON is reported with its line and column", () => {
    expect(decodeEvents('{\n  "schema": oops\n}')).toEqual({
      ok: false,
      error: {
        code: "json",
        line: 2,
        column: 13,
        message: "expected a value, found `o`",
      },
    });
  });

  test("a duplicate key is rejected as invalid JSON", () => {
    const decoded = decodeEvents('{"schema": "evenly.events/1", "schema": "evenly.events/1"}');
    expect(decoded).toMatchObject({ ok: false, error: { code: "json" } });
  });
});
