import { afterEach, expect, test, vi } from "vitest";
import { postponeExpiry } from "./postpone-expiry.ts";
import type { SavedState } from "./saved-states.ts";

afterEach(() => void vi.useRealTimers());

test.for([
  ["2026-01-01 12:01:00.5+00", "2030-01-01 12:01:00.5+00"],
  ["2026-01-01 12:01:00", "2030-01-01 12:01:00"],
  ['{"expiry": "2026-01-01T17:31:00.000+05:30"}', '{"expiry": "2030-01-01T17:31:00.000+05:30"}'],
  ["2026-01-01 12:12:00+00", "2030-01-01 12:12:00+00"],
  ["2026-01-01 12:00:01+00", undefined],
  ["2026-01-01 13:00:00+00", undefined],
  ["2026-13-01 12:01:00+00", undefined],
])("at 12:10, the value %s from a recording at 12:00 becomes %s", ([value, expected]) => {
  vi.setSystemTime("2026-01-01T12:10:00Z");
  const state = { rows: new Map([["codes", [[value, null]]]]) } as unknown as SavedState;
  const postponed = postponeExpiry(state, Date.parse("2026-01-01T12:00:00Z"));
  expect(postponed?.rows.get("codes")).toEqual(expected && [[expected, null]]);
});

test.for([
  ["2029-12-01", "2030"],
  ["2030-01-02", "2034"],
  ["2045-06-01", "2046"],
] as const)("on %s, a session that expired in 2026 is valid until %s", ([today, year]) => {
  vi.setSystemTime(today);
  const state = { rows: new Map([["codes", [["2026-01-01 12:01:00"]]]]) } as unknown as SavedState;
  const postponed = postponeExpiry(state, Date.parse("2026-01-01T12:00:00Z"));
  expect(postponed?.rows.get("codes")).toEqual([[`${year}-01-01 12:01:00`]]);
});
