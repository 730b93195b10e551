import type { RaceValue } from "@receipts/formats/solver/race.ts";

// An ORM names every column of wide tables. The text report shortens that; the result and the page keep everything.

const listCharactersMax = 100;
const statementCharactersMax = 600;
const valueCharactersMax = 80;

/** Rows with more columns than this are shortened. */
export const columnsMax = 8;

/** Returns a statement on one line, without a long select list. */
export function formatStatement(text: string): string {
  const line = text.replace(/\s+/g, " ");
  const [match = "", start, list = ""] =
    /^(.*?\bselect (?:distinct )?)([^()']*?) from /i.exec(line) ?? [];
  const short =
    list.length > listCharactersMax
      ? `${start}… ${line.slice(match.length - "from ".length)}`
      : line;
  return truncate(short, statementCharactersMax, statementCharactersMax / 3);
}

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

/** Keeps the start of a long text, and the last `tail` characters, where a statement has its conditions. */
function truncate(text: string, max: number, tail: number): string {
  if (text.length <= max) return text;
  const characters = [...text];
  return [
    ...characters.slice(0, max - tail - 1),
    "…",
    ...characters.slice(characters.length - tail),
  ].join("");
}
