import path from "node:path";
import { z } from "zod";

const months = "jan feb mar apr may jun jul aug sep oct nov dec".split(" ");

/** Returns a date as YYYY-MM-DD, or undefined if it is invalid or ambiguous, as 03/04/2026 is. */
export function convertDate(text: string): string | undefined {
  const parts = parseYearFirst(text) ?? parseYearLast(text) ?? parseMonthName(text);
  const date = parts.map((part) => `${part}`.padStart(2, "0")).join("-");
  return z.iso.date().safeParse(date).data;
}

/** Returns the first date with which the last part of a path starts: `posts/2021-05-04-rain` gives 2021-05-04. */
export function findDateInNames(paths: readonly string[]): string | undefined {
  return paths
    .map((each) => path.basename(each))
    .filter((name) => /^\d{4}-/.test(name))
    .map(convertDate)
    .find((date) => date !== undefined);
}

function parseYearFirst(text: string): readonly number[] | undefined {
  return /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?!\d)/.exec(text)?.slice(1).map(Number);
}

function parseYearLast(text: string): readonly number[] | undefined {
  const [, first = 0, second = 0, year] =
    /^(\d\d?)[-/.](\d\d?)[-/.](\d{4})$/.exec(text)?.map(Number) ?? [];
  const [month, day] = [Math.min(first, second), Math.max(first, second)];
  return year !== undefined && (day > 12 || day === month) ? [year, month, day] : undefined;
}

function parseMonthName(text: string): readonly number[] {
  const monthFirst = text.toLowerCase().replace(/^(\d\w*) ([a-z.]+)/, "$2 $1");
  const [, name = "", day, year] =
    /^([a-z]{3})[a-z.]* (\d\d?)(?:st|nd|rd|th)?,? (\d{4})$/.exec(monthFirst) ?? [];
  return [Number(year), months.indexOf(name) + 1, Number(day)];
}
