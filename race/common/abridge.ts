import type { RaceValue } from "@receipts/formats/solver/race.ts";

const valueCharactersMax = 80;

/** The fewest characters in which a difference is shown with its surroundings. */
const distinctWidthMin = 48;

/** Rows with more columns than this are shortened. */
export const columnsMax = 8;

/** Returns a value on one line. */
export function formatValue(value: RaceValue): string {
  if (value === null) return "null";
  return typeof value === "string"
    ? truncateValue(value.replace(/\s*[\n\r]\s*/g, " "))
    : "(varies)";
}

/** Returns a value in full, on one line. */
export function formatFullValue(value: RaceValue): string {
  return typeof value === "string"
    ? value.replaceAll("\n", "\\n").replaceAll("\r", "\\r")
    : formatValue(value);
}

/** Returns a function like `formatValue` under which no two of the values look the same. */
export function distinguishValues(values: readonly RaceValue[]): (value: RaceValue) => string {
  return distinguish(values, formatValue, formatFullValue);
}

/**
 * Returns a function that formats one of the `items` briefly. If a different item has the same brief form, it shortens
 * the full form instead, and keeps the part that differs.
 */
export function distinguish<Item>(
  items: readonly Item[],
  formatBrief: (item: Item) => string,
  formatFull: (item: Item) => string,
): (item: Item) => string {
  const groups = new Map<string, Set<string>>();
  for (const item of items) {
    const brief = formatBrief(item);
    groups.set(brief, (groups.get(brief) ?? new Set<string>()).add(formatFull(item)));
  }
  return (item) => {
    const brief = formatBrief(item);
    const group = [...(groups.get(brief) ?? [])];
    if (group.length < 2) return brief;
    return keepDifference(formatFull(item), group, Math.max(brief.length, distinctWidthMin));
  };
}

/** Shortens a text to `width` characters. A statement's conditions are at its end, so both ends are kept. */
export function shortenMiddle(text: string, width: number): string {
  return truncate(text, width, Math.floor((width - 1) * 0.4));
}

export function truncateValue(text: string): string {
  return truncate(text, valueCharactersMax, 0);
}

/**
 * Shortens a long text to `max` characters. It keeps the start and the last `tailLength` characters, because a
 * statement's conditions are at its end.
 */
export function truncate(text: string, max: number, tailLength: number): string {
  const characters = [...text];
  if (characters.length <= max) return text;
  return [
    ...characters.slice(0, max - tailLength - 1),
    "…",
    ...characters.slice(characters.length - tailLength),
  ].join("");
}

/** Shortens the start and the end that a text shares with its group, and the part between them, each on its own. */
function keepDifference(text: string, group: readonly string[], width: number): string {
  const texts = group.map((member) => [...member]);
  const start = countSharedStart(texts);
  const end = countSharedStart(texts.map((member) => member.slice(start).reverse()));
  const getMiddle = (member: readonly string[]) =>
    member.slice(start, member.length - end).join("");
  const shorten = (part: string) => shortenMiddle(part, Math.floor(width / 3));
  // The middle parts do not all start alike, so the groups get smaller and the recursion ends.
  const formatMiddle = distinguish(texts.map(getMiddle), shorten, String);
  const characters = [...text];
  return [
    shorten(characters.slice(0, start).join("")),
    formatMiddle(getMiddle(characters)),
    shorten(characters.slice(characters.length - end).join("")),
  ].join("");
}

function countSharedStart([first = [], ...others]: readonly (readonly string[])[]): number {
  const index = first.findIndex((character, at) => others.some((other) => other[at] !== character));
  return index < 0 ? first.length : index;
}
