import type { RaceValue } from "@receipts/formats/solver/race.ts";

// An ORM lists every column of a wide table in its queries. These functions shorten such statements and values for the
// text report. The JSON result and the HTML report keep the full text.

const listCharactersMax = 100;
const statementCharactersMax = 600;
const valueCharactersMax = 80;

/** Rows with more columns than this are shortened. */
export const columnsMax = 8;

/** Returns a statement on one line, without a long select list. */
export function formatStatement(text: string): string {
  const line = text.replace(/\s+/g, " ");
  const [match = "", start, selectList = ""] =
    /^(.*?\bselect (?:distinct )?)([^()']*?) from /i.exec(line) ?? [];
  const shortened =
    selectList.length > listCharactersMax
      ? `${start}… ${line.slice(match.length - "from ".length)}`
      : line;
  return truncate(shortened, statementCharactersMax, statementCharactersMax / 3);
}

/** Returns a message without the long select lists of the statements that it quotes. */
export function omitSelectLists(message: string): string {
  return message.replace(/\b(select (?:distinct )?)([^()']*?)(?= from )/gi, (match, start, list) =>
    list.length > listCharactersMax ? `${start}…` : match,
  );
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

/**
 * Shortens a long text to `max` characters. It keeps the start and the last `tailLength` characters, because a
 * statement's conditions are at its end.
 */
function truncate(text: string, max: number, tailLength: number): string {
  if (text.length <= max) return text;
  const characters = [...text];
  return [
    ...characters.slice(0, max - tailLength - 1),
    "…",
    ...characters.slice(characters.length - tailLength),
  ].join("");
}
