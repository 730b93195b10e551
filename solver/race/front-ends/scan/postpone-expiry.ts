import type { Rows } from "../../common/row-diff.ts";
import type { SavedState } from "./saved-states.ts";

/** A time as PostgreSQL or JSON writes it: the year, the rest of the date, the time of day and the offset. */
const timePattern = /\b(\d{4})(-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:\.\d+)?(?:([+-]\d\d)(:\d\d)?)?/g;

/** A column of whole seconds may round the time of a write up. */
const roundingMs = 1000;

/** Times that pass this soon are postponed too, so that they do not pass during the race. */
const marginMs = 5 * 60_000;

/** Times are postponed by a multiple of this, which keeps February 29 valid. */
const leapCycleYears = 4;

/**
 * Returns a state in which the times that were ahead at `recordedAt`, and have passed since, are ahead again. A code
 * that is valid for a minute would otherwise expire before the scan reaches its request. Returns `undefined` if the
 * state has no such time.
 */
export function postponeExpiry(state: SavedState, recordedAt: number): SavedState | undefined {
  const limit = Date.now() + marginMs;
  const ageYears = new Date(limit).getUTCFullYear() - new Date(recordedAt).getUTCFullYear();
  const postponedYears = leapCycleYears * (Math.floor(ageYears / leapCycleYears) + 1);
  let isChanged = false;
  const postpone = (
    text: string,
    ...[year, date, time, hours, minutes]: (string | undefined)[]
  ) => {
    const ms = Date.parse(`${year}${date}T${time}${hours ?? "+00"}${minutes ?? ":00"}`);
    if (!(ms > recordedAt + roundingMs && ms < limit)) return text;
    isChanged = true;
    return `${Number(year) + postponedYears}${text.slice(4)}`;
  };
  const postponeRows = (rows: Rows) =>
    rows.map((row) => row.map((value) => value?.replace(timePattern, postpone) ?? null));
  const rows = new Map([...state.rows].map(([name, each]) => [name, postponeRows(each)]));
  return isChanged ? { ...state, rows } : undefined;
}
