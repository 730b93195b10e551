/** Which field comes first in a date such as 03/10/2026. */
export type DayOrder = "day" | "month";

/**
 * Infers the field order of dates from one source, since a number above 12 cannot be a month. Returns
 * undefined if all are ambiguous, and "both" if they disagree.
 */
export function inferDayOrder(texts: Iterable<string>): DayOrder | "both" | undefined {
  let order: DayOrder | undefined;
  for (const text of texts) {
    const detected = detectDayOrder(text);
    if (detected === undefined || detected === order) continue;
    if (order !== undefined) return "both";
    order = detected;
  }
  return order;
}

/**
 * Normalises a date to `2026-10-03` and drops any time. Returns undefined if the text is not a date, or is
 * ambiguous without `order`.
 */
export function normalizeDate(text: string, order?: DayOrder): string | undefined {
  const dateText = extractDatePart(text);
  const { year, month, day } =
    yearFirst.exec(dateText)?.groups ??
    parseNamedMonthDate(dateText) ??
    parseNumericDate(dateText, order) ??
    {};
  if (year === undefined) return parseSerialDate(dateText);
  return toIsoDate(year, month, day);
}

/** Returns whether the text is a valid date except that the order of day and month is unknown. */
export function isAmbiguousDate(text: string): boolean {
  return normalizeDate(text) === undefined && normalizeDate(text, "day") !== undefined;
}

const yearFirst = /^(?<year>\d{4}) ?[-/.年] ?(?<month>\d{1,2}) ?[-/.月] ?(?<day>\d{1,2})[.日]?$/u;
const numericDate = /^(\d{1,2}) ?([-/.]) ?(\d{1,2}) ?\2 ?(\d{4}|\d{2})\.?$/;
const dayThenName = /^(?<day>\d{1,2})[-. ]+(?<name>[a-z]{3,9})[-., ]+(?<year>\d{4}|\d{2})$/i;
const nameThenDay = /^(?<name>[a-z]{3,9})\.? (?<day>\d{1,2}),? (?<year>\d{4}|\d{2})$/i;

/** Strips a leading weekday and a trailing time. */
function extractDatePart(text: string): string {
  return text
    .slice(0, 100)
    .normalize("NFKC")
    .trim()
    .replace(/^\p{L}+, */u, "")
    .replace(/(?:T|,? +)\d{1,2}:\d{2}.*$/, "");
}

function detectDayOrder(text: string): DayOrder | undefined {
  const [, first = "", separator, second = ""] = numericDate.exec(extractDatePart(text)) ?? [];
  if (separator === undefined || separator === ".") return undefined;
  if (Number(first) > 12) return "day";
  return Number(second) > 12 ? "month" : undefined;
}

type DateParts = { readonly year?: string; readonly month?: string; readonly day?: string };

/** Parses a numeric date. With dots as separators, the day always comes first. */
function parseNumericDate(dateText: string, order: DayOrder | undefined): DateParts | undefined {
  const [, first = "", separator, second = "", year = ""] = numericDate.exec(dateText) ?? [];
  if (separator === undefined) return undefined;
  const resolvedOrder =
    separator === "." || first === second ? "day" : (detectDayOrder(dateText) ?? order);
  if (resolvedOrder === undefined) return undefined;
  const [day, month] = resolvedOrder === "day" ? [first, second] : [second, first];
  return { year, month, day };
}

const monthNames =
  "january february march april may june july august september october november december".split(
    " ",
  );

function parseNamedMonthDate(dateText: string): DateParts | undefined {
  const {
    name,
    day = "",
    year = "",
  } = (dayThenName.exec(dateText) ?? nameThenDay.exec(dateText))?.groups ?? {};
  if (name === undefined) return undefined;
  const monthIndex = monthNames.findIndex((month) => month.startsWith(name.toLowerCase()));
  return monthIndex === -1 ? undefined : { year, month: String(monthIndex + 1), day };
}

/** Parses a spreadsheet's serial date, which counts days since 1899-12-30. */
function parseSerialDate(dateText: string): string | undefined {
  if (!/^[2-7]\d{4}(?:[.,]0+)?$/.test(dateText)) return undefined;
  const start = Date.UTC(1899, 11, 30);
  return new Date(start + Number(dateText.slice(0, 5)) * 86_400_000).toISOString().slice(0, 10);
}

function toIsoDate(year: string, month = "", day = ""): string | undefined {
  const fullYear = year.length === 2 ? `20${year}` : year;
  const isoDate = `${fullYear}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  const timestamp = Date.parse(`${isoDate}T00:00:00.000Z`);
  const exists = !Number.isNaN(timestamp) && new Date(timestamp).toISOString().startsWith(isoDate);
  return exists && fullYear !== "0000" ? isoDate : undefined;
}
