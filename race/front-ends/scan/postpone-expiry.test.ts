import { afterEach, expect, test, vi } from "vitest";
import { postponeExpiry, restoreAges } from "./postpone-expiry.ts";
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

test.for([
  ["UTC", "2026-01-01 11:59:00.5+00", "2026-01-03 12:09:00.5+00"],
  ["America/Chicago", "2026-01-01 06:01:00", "2030-01-01 06:01:00"],
  ["America/Chicago", "2026-01-01T11:59:00Z", "2026-01-03T12:09:00Z"],
  ["Asia/Kolkata", "2026-01-01 17:29:00", "2026-01-03 17:39:00"],
  ["Asia/Kolkata", "2026-01-01 17:31:00", "2030-01-01 17:31:00"],
  ["UTC", "1990-05-01 00:00:00", undefined],
  ["UTC", "2027-05-01 00:00:00", undefined],
])(
  "two days after a recording in %s, restoring ages turns %s into %s",
  ([zone, value, expected]) => {
    vi.setSystemTime("2026-01-03T12:10:00Z");
    const state = { rows: new Map([["codes", [[value]]]]) } as unknown as SavedState;
    const restored = restoreAges(state, Date.parse("2026-01-01T12:00:00Z"), zone);
    expect(restored?.rows.get("codes")).toEqual(expected && [[expected]]);
  },
);
