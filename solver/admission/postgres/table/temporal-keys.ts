// Keys in date and time columns. Each value has one spelling, in ISO 8601, which the server reads and writes alike in
// every time zone and date style.

/** An example key of each type, and the SQL for a column's key. `to_json` ignores the date style. */
export const temporalTypes: ReadonlyMap<
  string,
  { readonly example: string; readonly toText: (column: string) => string }
> = new Map([
  ["date", { example: "2027-01-05", toText: toIsoText }],
  ["timestamp", { example: "2027-01-05T09:30:00", toText: toIsoText }],
  [
    "timestamptz",
    {
      example: "2027-01-05T09:30:00Z",
      toText: (column) => `(${toIsoText(`${column} at time zone 'UTC'`)} || 'Z')`,
    },
  ],
]);

function toIsoText(value: string): string {
  return `(to_json(${value}) #>> '{}')`;
}

const datePattern = String.raw`(\d{4})[-/.](\d\d?)[-/.](\d\d?)`;
const timePattern = String.raw`[T ](\d\d?):(\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?`;
const zonePattern = String.raw` ?(Z|UTC|([-+])(0\d|1[0-5])(?::?([0-5]\d))?)`;
const pattern = new RegExp(`^${datePattern}(?:${timePattern}(?:${zonePattern})?)?$`, "i");

/** The decimal places of a second that PostgreSQL stores by default. */
const precisionDefault = 6;

type ColumnType = { readonly type: string; readonly modifier: number };

/** Normalizes one part of a key, if its column is a date or a time. */
export function normalizeKeyPart(part: string, column: ColumnType | undefined): string | undefined {
  return column && temporalTypes.has(column.type) ? normalizeTemporalKey(part, column) : part;
}

/**
 * Returns the key for a date or time that starts with its year. Returns undefined if the text is ambiguous or invalid,
 * or if the column would drop a part of it.
 */
export function normalizeTemporalKey(
  text: string,
  { type, modifier }: ColumnType,
): string | undefined {
  const match = pattern.exec(text.trim());
  if (match === null) return undefined;
  const [year, month, day, ...time] = match.slice(1, 7).map((part = "") => part.padStart(2, "0"));
  const [digits = "", zone, sign = "+", hours = "00", minutes = "00"] = match.slice(7);
  const fraction = digits.replace(/0+$/, "");
  if ((zone !== undefined) !== (type === "timestamptz")) return undefined;
  if (fraction.length > (modifier < 0 ? precisionDefault : modifier)) return undefined;
  const local = `${year}-${month}-${day}T${time.join(":")}`;
  // `Date` reads February 30 as a day in March.
  if (new Date(`${local}Z`).toJSON() !== `${local}.000Z`) return undefined;
  const utc = new Date(`${local}${sign}${hours}:${minutes}`).toJSON();
  if (!/^(?!0000)\d/.test(utc)) return undefined;
  const key = utc.replace(".000Z", fraction === "" ? "" : `.${fraction}`);
  if (type === "date") return /^(.*)T00:00:00$/.exec(key)?.[1];
  return zone === undefined ? key : `${key}Z`;
}
