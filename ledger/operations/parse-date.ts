import { isCalendarDate } from "@receipts/formats/ledger/ledger-values.ts";
import { success } from "@receipts/formats/result.ts";
import { normalizeDate } from "@receipts/formats/tables/normalize-date.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { OperationResult } from "../api/result.ts";
import { apiFailure } from "../api/result.ts";

/**
 * Parses a date as people type it: `2026-12-24`, `2026/12/24`, `24.12.2026`, `24 Dec 2026` or `yesterday`. The default
 * is today. Without `today`, only complete dates are accepted.
 */
export function parseDateInput(
  date: string | undefined,
  { today }: { readonly today: string | undefined },
): OperationResult<string> {
  const text = date ?? "today";
  if (isCalendarDate(text)) return success(text);
  const typed = text.normalize("NFKC").trim().toLowerCase();
  const candidates = [...new Set(getCandidateDates(typed, today))]
    .filter((day) => day !== undefined)
    .sort();
  const [only, other] = candidates;
  if (only !== undefined && other === undefined) return success(only);
  const problem =
    only === undefined
      ? "is not a valid date: use the format 2026-10-03"
      : `is ambiguous: write ${candidates.join(" or ")}`;
  return apiFailure("date", `${quoteInput(text)} ${problem}`, text);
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

function getCandidateDates(typed: string, today: string | undefined): CandidateDates {
  const offset = daysFromToday.get(typed);
  if (offset !== undefined && today !== undefined) {
    return [new Date(Date.parse(today) + offset * dayMs).toISOString().slice(0, 10)];
  }
  // The general date parser would read a bare number as a spreadsheet's serial date.
  if (/^\d+(?:[.,]0+)?$/.test(typed)) return [];
  if (/^\d{1,2}(?:[-/]\d{1,2}|\.\d{1,2}\.?|月\d{1,2}日)$/.test(typed)) {
    return today === undefined ? [] : completeYear(typed, today);
  }
  const mayStartWithYear = /^\d\d([-/])\d{1,2}\1\d\d$/.test(typed);
  return [...parseInBothOrders(typed), mayStartWithYear ? normalizeDate(`20${typed}`) : undefined];
}

function parseInBothOrders(typed: string): CandidateDates {
  return [normalizeDate(typed, "day"), normalizeDate(typed, "month")];
}

/** Completes a date with this year. A day that is still to come could also be last year's. */
function completeYear(typed: string, today: string): CandidateDates {
  const [first, second] = typed.split(/\D/);
  const parseInYear = (year: number): CandidateDates => {
    if (typed.includes("月")) return [normalizeDate(`${year}年${typed}`)];
    return parseInBothOrders([first, second, year].join(typed.includes(".") ? "." : "/"));
  };
  const year = Number(today.slice(0, 4));
  const candidates = parseInYear(year);
  const isInFuture = candidates.every((day) => day === undefined || day > today);
  return isInFuture ? [...candidates, ...parseInYear(year - 1)] : candidates;
}
