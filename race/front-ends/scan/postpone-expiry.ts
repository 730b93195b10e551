import type { Rows } from "../../common/row-diff.ts";
import type { SavedState } from "./saved-states.ts";

/** A time as PostgreSQL or JSON writes it: the date and the time of day, and then the offset. */
const timePattern = /\b(\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d)(?=(?:\.\d+)?(Z|[+-]\d\d(?::\d\d)?)?)/g;

/** More than the offsets of any two time zones differ. */
const zoneSpanMs = 27 * 3_600_000;

/** A column of whole seconds may round the time of a write up. */
const roundingMs = 1000;

/** Times that pass this soon are postponed too, so that they do not pass during the race. */
const marginMs = 5 * 60_000;

/** Times are postponed by a multiple of this, which keeps February 29 valid. */
const leapCycleYears = 4;

/**
 * Returns a state in which the times that were ahead at `recordedAt`, and have passed since, are ahead again. A code
 * that is valid for a minute would otherwise expire before the scan reaches its request. Returns `undefined` if the
 * state has no such time. A time without an offset counts as UTC.
 */
export function postponeExpiry(state: SavedState, recordedAt: number): SavedState | undefined {
  const limit = Date.now() + marginMs;
  return replaceTimes(state, "Z", (text, ms) =>
    ms > recordedAt + roundingMs && ms < limit ? postpone(text, recordedAt) : text,
  );
}

/**
 * Works like `postponeExpiry` for an application that stores local times, and also gives recent times the age that they
 * had at `recordedAt`, as a link needs that is valid for an hour after it was sent. This is the second choice, because a
 * request or a signature may refer to such a time.
 */
export function restoreAges(
  state: SavedState,
  recordedAt: number,
  timeZone?: string,
): SavedState | undefined {
  const now = Date.now();
  return replaceTimes(state, getOffset(recordedAt, timeZone), (text, ms) => {
    if (!(ms > recordedAt - zoneSpanMs && ms < now + zoneSpanMs)) return text;
    if (ms > recordedAt + roundingMs) return postpone(text, recordedAt);
    const moved = new Date(parseTime(text, "Z") + now - recordedAt);
    return moved.toISOString().slice(0, text.length).replace("T", text.charAt(10));
  });
}

function replaceTimes(
  state: SavedState,
  defaultOffset: string,
  replace: (text: string, ms: number) => string,
): SavedState | undefined {
  let isChanged = false;
  const replaceTime = (_: string, text: string, offset = defaultOffset) => {
    const replaced = replace(text, parseTime(text, offset));
    isChanged ||= replaced !== text;
    return replaced;
  };
  const replaceRows = (rows: Rows) =>
    rows.map((row) => row.map((value) => value?.replace(timePattern, replaceTime) ?? null));
  const rows = new Map([...state.rows].map(([name, each]) => [name, replaceRows(each)]));
  return isChanged ? { ...state, rows } : undefined;
}

function parseTime(text: string, offset: string): number {
  return Date.parse(`${text.replace(" ", "T")}${offset.replace(/^.\d\d$/, "$&:00")}`);
}

function postpone(text: string, recordedAt: number): string {
  const ageYears =
    new Date(Date.now() + marginMs).getUTCFullYear() - new Date(recordedAt).getUTCFullYear();
  const postponedYears = leapCycleYears * (Math.floor(ageYears / leapCycleYears) + 1);
  return `${Number(text.slice(0, 4)) + postponedYears}${text.slice(4)}`;
}

/** Returns the offset of a time zone, by default the local one, such as `-06:00`. */
function getOffset(ms: number, timeZone: string | undefined): string {
  const text = new Date(ms).toLocaleString("en-US", { timeZone, timeZoneName: "longOffset" });
  return /[+-]\d\d:\d\d/.exec(text)?.[0] ?? "Z";
}
