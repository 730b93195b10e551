import { failure, type Result, success } from "@receipts/formats/result.ts";
import {
  type DayOrder,
  inferDayOrder,
  isSwappableDate,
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
    const text = days.find(
      (day) => normalizeDate(day, declared) === undefined && isDateInAnyOrder(day),
    );
    return text === undefined
      ? success(declared)
      : failure({ code: "other_date_order", text, declared });
  }
  const order = inferDayOrder(days);
  if (mayStartWithYear(days)) {
    const text = days.find((day) => normalizeDate(day, "year") !== normalizeDate(day, "day")) ?? "";
    return failure({
      code: "short_year",
      text,
      orders: (["day", "month"] as const).filter((each) => each === (order ?? each)),
    });
  }
  // Dots put the day first, unless a date with dots shows otherwise.
  const dotted = days.filter((day) => /^\s*\d\d?\./.test(day));
  const dayFirst = inferDayOrder(dotted) === undefined ? dotted.find(isSwappableDate) : undefined;
  if (order !== "both" && (order !== "month" || dayFirst === undefined)) return success(order);
  const findFirst = (each: DayOrder) => days.find((day) => inferDayOrder([day]) === each) ?? "";
  const day = dayFirst ?? findFirst("day");
  return failure({ code: "mixed_date_formats", day, month: findFirst("month") });
}

export function isDateInAnyOrder(text: string): boolean {
  return (normalizeDate(text, "day") ?? normalizeDate(text, "month")) !== undefined;
}
