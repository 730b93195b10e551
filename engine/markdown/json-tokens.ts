// Compares JSON texts regardless of their formatting.

import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";

export function isJson(text: string): boolean {
  return tryParseJson(text) !== undefined;
}

/** Returns the tokens of a JSON text on separate lines. Parsing it instead would round large numbers. */
export function listJsonTokens(text: string): string {
  const tokens = text.match(/"(?:[^"\\]|\\.)*"|[\w.+-]+|\S/g) ?? [];
  return tokens.map(normalizeNumber).join("\n");
}

/** Removes the zeros and signs that Prettier removes from a number, as in `2.50E+03`. */
function normalizeNumber(token: string): string {
  const [, whole, fraction = "", exponent = "0"] =
    /^(-?\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/i.exec(token) ?? [];
  if (whole === undefined) return token;
  return `${whole}.${fraction.replace(/0+$/, "")}e${Number(exponent)}`;
}
