/** The first field in dates such as 03/10/2026. */
export type DayOrder = "day" | "month";

/**
 * Infers the field order of dates from one source, since a number above 12 cannot be a month. Returns
 * undefined if all are ambiguous, and "both" if they disagree.
 */
export function dayOrderOf(texts: Iterable<string>): DayOrder | "both" | undefined {
  let order: DayOrder | undefined;
  for (const text of texts) {
    const found = orderIn(text);
    if (found === undefined || found === order) continue;
    if (order !== undefined) return "both";
    order = found;
  }
  return order;
}

/**
 * Normalises a date to `2026-10-03` and drops any time. Returns undefined if the text is not a date, or is
 * ambiguous without `order`.
 */
export function plainDay(text: string, order?: DayOrder): string | undefined {
  const typed = dayPart(text);
  const { year, month, day } =
    yearFirst.exec(typed)?.groups ?? withMonthName(typed) ?? withNumbers(typed, order) ?? {};
  if (year === undefined) return serialDay(typed);
  return calendarDay(year, month, day);
}

/** Returns whether nothing but the order of day and month is missing. */
export function isUnclearDay(text: string): boolean {
  return plainDay(text) === undefined && plainDay(text, "day") !== undefined;
}

const yearFirst = /^(?<year>\d{4}) ?[-/.年] ?(?<month>\d{1,2}) ?[-/.月] ?(?<day>\d{1,2})[.日]?$/u;
const numbers = /^(\d{1,2}) ?([-/.]) ?(\d{1,2}) ?\2 ?(\d{4}|\d{2})\.?$/;
const dayThenName = /^(?<day>\d{1,2})[-. ]+(?<name>[a-z]{3,9})[-., ]+(?<year>\d{4}|\d{2})$/i;
const nameThenDay = /^(?<name>[a-z]{3,9})\.? (?<day>\d{1,2}),? (?<year>\d{4}|\d{2})$/i;

/** Strips a leading weekday and a trailing time. */
function dayPart(text: string): string {
  return text
    .slice(0, 100)
    .normalize("NFKC")
    .trim()
    .replace(/^\p{L}+, */u, "")
    .replace(/(?:T|,? +)\d{1,2}:\d{2}.*$/, "");
}

function orderIn(text: string): DayOrder | undefined {
  const [, first = "", sign, second = ""] = numbers.exec(dayPart(text)) ?? [];
  if (sign === undefined || sign === ".") return undefined;
  if (Number(first) > 12) return "day";
  return Number(second) > 12 ? "month" : undefined;
}

type Parts = { readonly year?: string; readonly month?: string; readonly day?: string };

/** Parses a numeric date. With dots as separators, the day always comes first. */
function withNumbers(typed: string, order: DayOrder | undefined): Parts | undefined {
  const [, first = "", sign, second = "", year = ""] = numbers.exec(typed) ?? [];
  if (sign === undefined) return undefined;
  const known = sign === "." || first === second ? "day" : (orderIn(typed) ?? order);
  if (known === undefined) return undefined;
  const [day, month] = known === "day" ? [first, second] : [second, first];
  return { year, month, day };
}

const monthNames =
  "january february march april may june july august september october november december".split(
    " ",
  );

function withMonthName(typed: string): Parts | undefined {
  const {
    name,
    day = "",
    year = "",
  } = (dayThenName.exec(typed) ?? nameThenDay.exec(typed))?.groups ?? {};
  if (name === undefined) return undefined;
  const at = monthNames.findIndex((month) => month.startsWith(name.toLowerCase()));
  return at === -1 ? undefined : { year, month: String(at + 1), day };
}

/** Parses a spreadsheet's serial date, which counts days since 1899-12-30. */
function serialDay(typed: string): string | undefined {
  if (!/^[2-7]\d{4}(?:[.,]0+)?$/.test(typed)) return undefined;
  const start = Date.UTC(1899, 11, 30);
  return new Date(start + Number(typed.slice(0, 5)) * 86_400_000).toISOString().slice(0, 10);
}

function calendarDay(year: string, month = "", day = ""): string | undefined {
  const full = year.length === 2 ? `20${year}` : year;
  const written = `${full}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  const moment = Date.parse(`${written}T00:00:00.000Z`);
  const exists = !Number.isNaN(moment) && new Date(moment).toISOString().startsWith(written);
  return exists && full !== "0000" ? written : undefined;
}
