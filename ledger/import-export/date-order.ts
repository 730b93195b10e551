import { failure, type Result, success } from "@receipts/formats/result.ts";
import {
  type DayOrder,
  inferDayOrder,
  isDottedDate,
  mayStartWithYear,
  normalizeDate,
} from "@receipts/formats/tables/normalize-date.ts";
import type { ImportProblem } from "./import-problem.ts";

/** Returns the order in which to read a file's dates: the declared one, or else the one that they show. */
export function findDateOrder(
  days: readonly string[],
  declared: DayOrder | undefined,
): Result<DayOrder | undefined, ImportProblem> {
  if (declared !== undefined) {
    const text = findContradiction(days, declared);
    if (text === undefined) return success(declared);
    return declared === "year" && /^\W*\d\d\W*\p{L}{3}/u.test(text)
      ? failure({ code: "short_year_with_name", text })
      : failure({ code: "other_date_order", text, declared });
  }
  if (mayStartWithYear(days)) {
    const text = days.find((day) => normalizeDate(day, "year") !== normalizeDate(day, "day")) ?? "";
    const orders = (["day", "month"] as const).filter((each) => !findContradiction(days, each));
    return failure({ code: "short_year", text, orders });
  }
  // One mistyped date must not reverse the others, so only `--dates` puts the month of a date with dots first.
  const dotted = days.filter(isDottedDate);
  const text = findContradiction(dotted, "day");
  if (text !== undefined) return failure({ code: "dotted_month_first", text });
  const order = inferDayOrder(days);
  const dayFirst = dotted.find((day) => normalizeDate(day) !== normalizeDate(day, "month"));
  if (order !== "both" && (order !== "month" || dayFirst === undefined)) return success(order);
  const findFirst = (each: DayOrder) => days.find((day) => inferDayOrder([day]) === each) ?? "";
  const day = dayFirst ?? findFirst("day");
  return failure({ code: "mixed_date_formats", day, month: findFirst("month") });
}

export function isDateInAnyOrder(text: string): boolean {
  return (normalizeDate(text, "day") ?? normalizeDate(text, "month")) !== undefined;
}

/** Finds a date that cannot be read in this order. */
function findContradiction(days: readonly string[], order: DayOrder): string | undefined {
  return days.find((day) => normalizeDate(day, order) === undefined && isDateInAnyOrder(day));
}
