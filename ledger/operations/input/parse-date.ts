import { isCalendarDate } from "@receipts/formats/ledger/ledger-values.ts";
import { success } from "@receipts/formats/result.ts";
import {
  hasPlausibleYear,
  isAmbiguousDate,
  normalizeDate,
} from "@receipts/formats/tables/normalize-date.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { OperationResult } from "../base/result.ts";
import { apiFailure } from "../base/result.ts";

/**
 * Parses a date as people type it: `2026-12-24`, `2026/12/24`, `24.12.2026`, `24 Dec` or `yesterday`. The default
 * is today. Without `today`, only complete dates are accepted.
 */
export function parseDateInput(
  date: string | undefined,
  { today }: { readonly today: string | undefined },
): OperationResult<string> {
  const text = date ?? "today";
  if (isCalendarDate(text)) return success(text);
  const normalized = text.normalize("NFKC").trim().toLowerCase();
  const candidates = [...new Set(getCandidateDates(normalized, today))]
    .filter((day) => day !== undefined)
    .filter((day) => hasPlausibleYear(day, undefined))
    .sort();
  const [firstCandidate, secondCandidate] = candidates;
  if (firstCandidate !== undefined && secondCandidate === undefined) return success(firstCandidate);
  const problem =
    firstCandidate === undefined
      ? "is not a valid date: use the format 2026-10-03"
      : `is ambiguous: write ${candidates.join(" or ")}`;
  return apiFailure("date", `${quoteInput(text)} ${problem}`, text);
}

/** Returns the date of a valid timestamp in the time zone that it is written in. */
export function getLocalDay(timestamp: string): string {
  const writtenDay = timestamp.slice(0, 10);
  if (isCalendarDate(writtenDay)) return writtenDay;
  // Other formats, such as that of `Date.prototype.toString`, have the offset after the time.
  const [, sign = "+", hours = "0", minutes = "0"] =
    /:\d\d[^+-]*([+-])(\d\d):?(\d\d)/.exec(timestamp) ?? [];
  const offsetMs = Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  return new Date(Date.parse(timestamp) + offsetMs).toISOString().slice(0, 10);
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

type CandidateDates = readonly (string | undefined)[];

function getCandidateDates(normalized: string, today: string | undefined): CandidateDates {
  const offset = daysFromToday.get(normalized);
  if (offset !== undefined && today !== undefined) {
    return [addDays(today, offset)];
  }
  // The general date parser would read a bare number as a spreadsheet's serial date.
  if (/^\d{1,7}(?:[.,]0+)?$/.test(normalized)) return [];
  if (/^\d{1,2}(?:[-/]\d{1,2}|\.\d{1,2}\.?|月\d{1,2}日)$/.test(normalized)) {
    return today === undefined ? [] : completeYear(normalized, today);
  }
  const named = normalized.replace(/(?<=\d)(?:st|nd|rd|th)\b/, "");
  if (/^(?:\d{1,2}[-. ]+[a-z]+\.?|[a-z]+\.? \d{1,2})$/.test(named)) {
    return today === undefined ? [] : [completeNamedMonth(named, today)];
  }
  const mayStartWithYear = /^\d\d([-/])\d{1,2}\1\d\d$/.test(normalized);
  return [
    ...parseInBothOrders(named),
    mayStartWithYear ? normalizeDate(normalized, "year") : undefined,
  ];
}

/** Expenses are mostly in the past. A date without a year that is further ahead than this is read as a year earlier. */
const daysAheadMax = 92;

/** Completes a date such as `20 Dec` with its year. */
function completeNamedMonth(text: string, today: string): string | undefined {
  const latest = addDays(today, daysAheadMax);
  const year = Number(latest.slice(0, 4));
  return [year, year - 1]
    .map((each) => normalizeDate(`${text} ${each}`))
    .find((day) => day !== undefined && day <= latest);
}

function addDays(day: string, count: number): string {
  return new Date(Date.parse(day) + count * dayMs).toISOString().slice(0, 10);
}

function parseInBothOrders(normalized: string): CandidateDates {
  if (!isAmbiguousDate(normalized)) return [normalizeDate(normalized)];
  return [normalizeDate(normalized, "day"), normalizeDate(normalized, "month")];
}

/**
 * Completes a day and month with the current year. If that date is in the future, the same date last year is also a
 * candidate.
 */
function completeYear(normalized: string, today: string): CandidateDates {
  const [first, second] = normalized.split(/\D/);
  const parseInYear = (year: number): CandidateDates => {
    if (normalized.includes("月")) return [normalizeDate(`${year}年${normalized}`)];
    return parseInBothOrders([first, second, year].join(normalized.includes(".") ? "." : "/"));
  };
  const year = Number(today.slice(0, 4));
  const candidates = parseInYear(year);
  const isInFuture = candidates.every((day) => day === undefined || day > today);
  return isInFuture ? [...candidates, ...parseInYear(year - 1)] : candidates;
}
