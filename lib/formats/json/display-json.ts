import { stripByteOrderMark } from "../text/byte-order-mark.ts";
import { parsePlainJson } from "./plain-json.ts";

/** A string, which may be unterminated, or a number. Python writes `NaN` and `Infinity` as numbers. */
const tokenPattern =
  /"[^"\\]*(?:\\.[^"\\]*)*"?|-?(?:(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|Infinity)|NaN/g;

/**
 * Parses JSON for display. Each number becomes a string with exactly the characters that were written, so `2.50` and
 * `9007199254740993` keep their digits. `formatString` is applied to the values that were strings. Throws a
 * SyntaxError whose message begins with the line and column.
 */
export function parseJsonForDisplay(
  json: string,
  formatString: (value: string) => string = (value) => value,
): unknown {
  const text = stripByteOrderMark(json);
  const replaceNumbers = (replace: (number: string) => string) =>
    text.replaceAll(tokenPattern, (match) => (match.startsWith('"') ? match : replace(match)));
  // Check the syntax first. Each number is replaced by text of the same length, so that an error keeps its position.
  // The replacement is `[]`, which cannot merge with a stray digit, sign or point into a valid number.
  parsePlainJson(
    replaceNumbers((number) => (number.length === 1 ? number : "[]".padEnd(number.length))),
  );
  const numbers: string[] = [];
  const indexed = replaceNumbers((number) => String(numbers.push(number) - 1));
  return JSON.parse(indexed, (_key, value: unknown) => {
    if (typeof value === "number") return numbers[value];
    return typeof value === "string" ? formatString(value) : value;
  });
}
