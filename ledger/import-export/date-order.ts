import { failure, type Result, success } from "@receipts/formats/result.ts";
import {
  type DayOrder,
  inferDayOrder,
  mayStartWithYear,
  normalizeDate,
} from "@receipts/formats/tables/normalize-date.ts";
import type { ImportProblem } from "./import-problem.ts";

/** Returns the order in which to read a file's dates: the one that they show, or else the declared one. */
export function findDateOrder(
  days: readonly string[],
  declared: DayOrder | undefined,
): Result<DayOrder | undefined, ImportProblem> {
  if (declared === "year") return success(declared);
  const order = inferDayOrder(days);
  if (declared === undefined && mayStartWithYear(days)) {
    const text = days.find((day) => normalizeDate(day, "year") !== normalizeDate(day, "day")) ?? "";
    return failure({
      code: "short_year",
      text,
      orders: (["day", "month"] as const).filter((each) => each === (order ?? each)),
    });
  }
  if (order !== "both") return success(order ?? declared);
  const findFirst = (each: DayOrder) => days.find((day) => inferDayOrder([day]) === each) ?? "";
  return failure({ code: "mixed_date_formats", day: findFirst("day"), month: findFirst("month") });
}
