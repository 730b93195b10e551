import { isCalendarDate } from "@receipts/formats/ledger/ledger-values.ts";
import { plainDay } from "@receipts/formats/tables/plain-day.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { failed } from "../api/result.ts";
import { done } from "../outcome.ts";
import type { Result } from "../types.ts";

/**
 * Reads a date as people type it: `2026-12-24`, `2026/12/24`, `24.12.2026`, `24 Dec 2026` or `yesterday`. The
 * default is today. Without `today`, only complete dates are accepted.
 */
export function readDay(
  date: string | undefined,
  { today }: { readonly today: string | undefined },
): Result<string> {
  const text = date ?? "today";
  if (isCalendarDate(text)) return done(text);
  const typed = text.normalize("NFKC").trim().toLowerCase();
  const readings = [...new Set(readingsOf(typed, today))].filter((day) => day !== undefined).sort();
  const [only, other] = readings;
  if (only !== undefined && other === undefined) return done(only);
  const problem =
    only === undefined
      ? "is not a valid date: use the format 2026-10-03"
      : `is ambiguous: write ${readings.join(" or ")}`;
  return failed("date", `${inMessage(text)} ${problem}`, text);
}

const daysFromToday: ReadonlyMap<string, number> = new Map([
  ["yesterday", -1],
  ["昨日", -1],
  ["today", 0],
  ["今日", 0],
  ["tomorrow", 1],
  ["明日", 1],
]);

const dayMs = 86_400_000;

type Readings = readonly (string | undefined)[];

function readingsOf(typed: string, today: string | undefined): Readings {
  const offset = daysFromToday.get(typed);
  if (offset !== undefined && today !== undefined) {
    return [new Date(Date.parse(today) + offset * dayMs).toISOString().slice(0, 10)];
  }
  // plainDay would take a bare number as a spreadsheet's serial date.
  if (/^\d+(?:[.,]0+)?$/.test(typed)) return [];
  if (/^\d{1,2}(?:[-/]\d{1,2}|\.\d{1,2}\.?|月\d{1,2}日)$/.test(typed)) {
    return today === undefined ? [] : withoutYear(typed, today);
  }
  const mayStartWithYear = /^\d\d([-/])\d{1,2}\1\d\d$/.test(typed);
  return [...inEitherOrder(typed), mayStartWithYear ? plainDay(`20${typed}`) : undefined];
}

function inEitherOrder(typed: string): Readings {
  return [plainDay(typed, "day"), plainDay(typed, "month")];
}

/** Completes a date with this year. A day that is still to come could also be last year's. */
function withoutYear(typed: string, today: string): Readings {
  const [first, second] = typed.split(/\D/);
  const inYear = (year: number): Readings => {
    if (typed.includes("月")) return [plainDay(`${year}年${typed}`)];
    return inEitherOrder([first, second, year].join(typed.includes(".") ? "." : "/"));
  };
  const year = Number(today.slice(0, 4));
  const readings = inYear(year);
  const isAhead = readings.every((day) => day === undefined || day > today);
  return isAhead ? [...readings, ...inYear(year - 1)] : readings;
}
