import type { RaceValue } from "@receipts/formats/solver/race.ts";

const valueCharactersMax = 80;

/** Rows with more columns than this are shortened. */
export const columnsMax = 8;

/** Returns a value on one line. */
export function formatValue(value: RaceValue): string {
  if (value === null) return "null";
  return typeof value === "string"
    ? truncateValue(value.replace(/\s*[\n\r]\s*/g, " "))
    : "(varies)";
}

export function truncateValue(text: string): string {
  return truncate(text, valueCharactersMax, 0);
}

/**
 * Shortens a long text to `max` characters. It keeps the start and the last `tailLength` characters, because a
 * statement's conditions are at its end.
 */
export function truncate(text: string, max: number, tailLength: number): string {
  if (text.length <= max) return text;
  const characters = [...text];
  return [
    ...characters.slice(0, max - tailLength - 1),
    "…",
    ...characters.slice(characters.length - tailLength),
  ].join("");
}
