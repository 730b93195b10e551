import { parseJsonForDisplay } from "@receipts/formats/json/display-json.ts";
import { escapePointerToken, getAtPointer } from "@receipts/formats/json/json-pointer.ts";
import { type CellSeparator, splitRows } from "@receipts/formats/tables/split-rows.ts";
import { resultText, UnreadableResult, withoutColours } from "./result-text.ts";

/** What a result has at a place, or a sentence that says why it has nothing there. */
export type ResultValue =
  | { readonly ok: true; readonly value: string | boolean }
  | { readonly ok: false; readonly why: string };

/**
 * Returns the value at a JSON pointer of a result. A table (`.csv`, `.tsv`) is a list of its rows by heading,
 * so that `/0/people` is a cell; any other text is a list of its lines. A number is returned as it was written.
 * Throws `UnreadableResult`.
 */
export function resultValue(name: string, bytes: Uint8Array, pointer: string): ResultValue {
  if (pointer !== "" && !pointer.startsWith("/")) {
    return {
      ok: false,
      why: `"${pointer}" is not a JSON pointer. Start it with a slash, such as /0/people`,
    };
  }
  const document = readResult(name, bytes, pointer);
  const value = getAtPointer(document, pointer);
  if (typeof value === "string") return { ok: true, value: withoutColours(value) };
  if (typeof value === "boolean") return { ok: true, value };
  if (value === ambiguous) {
    return {
      ok: false,
      why: `${name} has several columns with the heading in ${pointer}. Rename one`,
    };
  }
  const parts = pointer.split("/");
  while (parts.length > 1 && getAtPointer(document, parts.join("/")) === undefined) parts.pop();
  const found = parts.join("/");
  const at = found === "" ? name : `${name} at ${found}`;
  return { ok: false, why: `${at} has ${contentOf(getAtPointer(document, found))}` };
}

/** Stands for the cells of a heading that a table has more than once. */
const ambiguous = Symbol("ambiguous");

/** Parses a result by its file extension. Throws `UnreadableResult`. */
function readResult(name: string, bytes: Uint8Array, pointer: string): unknown {
  if (name.endsWith(".json")) return jsonOf(name, bytes);
  if (!isTableName(name)) return resultText(name, bytes).replace(/\n$/, "").split("\n");
  const [written = [], ...rows] = tableOf(name, bytes);
  // A pointer may leave out the spaces around a heading, as in `city, people`.
  const heading = written.map((head) =>
    pointer.endsWith(`/${escapePointerToken(head)}`) ? head : head.trim(),
  );
  const isRepeated = heading.map((head) => heading.indexOf(head) !== heading.lastIndexOf(head));
  return rows.map((row) =>
    Object.fromEntries(
      heading.map((head, at) => [head, isRepeated[at] ? ambiguous : (row[at] ?? "")]),
    ),
  );
}

/** Parses a JSON result as `parseJsonForDisplay` does. Throws `UnreadableResult`. */
export function jsonOf(
  name: string,
  bytes: Uint8Array,
  showString?: (value: string) => string,
): unknown {
  try {
    return parseJsonForDisplay(resultText(name, bytes), showString);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new UnreadableResult(`${name}:${error.message}. Make the command write valid JSON`);
  }
}

export function isTableName(name: string): boolean {
  return /\.[ct]sv$/.test(name);
}

/** Returns the cells of a table, its heading first. Throws `UnreadableResult`, which names the row. */
export function tableOf(name: string, bytes: Uint8Array): readonly (readonly string[])[] {
  const text = resultText(name, bytes);
  const split = splitRows(text, separatorOf(text));
  if (!split.ok) {
    const { code, row } = split.error;
    const why = code === "quote" ? "has a misplaced quote" : "exceeds the row limit";
    throw new UnreadableResult(`${name}: row ${row} ${why}`);
  }
  return split.value.filter((cells) => cells.some((cell) => cell.trim() !== ""));
}

/** Guesses the separator: the candidate that occurs most often in the heading. */
function separatorOf(text: string): CellSeparator {
  const heading = /[^\r\n]+/.exec(text.replaceAll(/"[^"]*"/g, "x"))?.[0] ?? "";
  const [most = ","] = ([",", ";", "\t"] as const).toSorted(
    (left, right) => heading.split(right).length - heading.split(left).length,
  );
  return most;
}

const namesShown = 12;

/** Describes an array by its length and an object by its keys, for an error message. */
function contentOf(value: unknown): string {
  if (Array.isArray(value)) return `${value.length} entries, from /0 on`;
  if (typeof value !== "object" || value === null) return `only the value ${String(value)}`;
  const names = Object.keys(value);
  const shown = names.slice(0, namesShown).join(", ");
  return `${shown}${names.length > namesShown ? " …" : ""}`;
}
