import { parseJsonForDisplay } from "@receipts/formats/json/display-json.ts";
import { escapePointerToken, getAtPointer } from "@receipts/formats/json/json-pointer.ts";
import { type CellSeparator, splitRows } from "@receipts/formats/tables/split-rows.ts";
import {
  decodeResultText,
  decodeTerminalText,
  stripColors,
  UnreadableResultError,
} from "./result-text.ts";

/** The value at a pointer of an output, or the reason why there is none. */
export type ResultValue =
  | { readonly ok: true; readonly value: string | boolean }
  | { readonly ok: false; readonly reason: string };

/**
 * Returns the value at a JSON pointer of a result. A table (`.csv`, `.tsv`) is a list of its rows by heading,
 * so that `/0/people` is a cell; any other text is a list of its lines. Standard output is read as JSON unless the
 * pointer is a line number. A number is returned as it was written. Throws `UnreadableResultError`.
 */
export function getResultValue(name: string, bytes: Uint8Array, pointer: string): ResultValue {
  if (pointer !== "" && !pointer.startsWith("/")) {
    return {
      ok: false,
      reason: `"${pointer}" is not a JSON pointer. Start it with a slash, such as /0/people`,
    };
  }
  const document = readResult(name, bytes, pointer);
  const value = getAtPointer(document, pointer);
  if (typeof value === "string") return { ok: true, value: stripColors(value) };
  if (typeof value === "boolean") return { ok: true, value };
  if (value === ambiguous) {
    return {
      ok: false,
      reason: `${name} has several columns with the heading in ${pointer}. Rename one`,
    };
  }
  if (!isReadAsJson(name, pointer) && !isTableName(name) && Array.isArray(document)) {
    const subject = name === "stdout.txt" ? `standard output (${name})` : name;
    const range =
      document.length === 1 ? "only the pointer /0" : `the pointers /0 to /${document.length - 1}`;
    return {
      ok: false,
      reason: `${subject} is read as lines, and has ${range}. To select a JSON value, make the command write a .json file, as in sh -c 'COMMAND > result.json'`,
    };
  }
  const parts = pointer.split("/");
  while (parts.length > 1 && getAtPointer(document, parts.join("/")) === undefined) parts.pop();
  const deepestPointer = parts.join("/");
  const location = deepestPointer === "" ? name : `${name} at ${deepestPointer}`;
  return {
    ok: false,
    reason: `${location} has ${describeValue(getAtPointer(document, deepestPointer))}`,
  };
}

/** Returns the length of the list at a pointer, or the number of rows of a table. Returns undefined for anything else. */
export function countEntries(name: string, bytes: Uint8Array, pointer: string): number | undefined {
  if (isTableName(name))
    return pointer === "" ? parseTableResult(name, bytes).length - 1 : undefined;
  const list = isReadAsJson(name, pointer)
    ? getAtPointer(readResult(name, bytes, pointer), pointer)
    : undefined;
  return Array.isArray(list) ? list.length : undefined;
}

/** Stands for the cells of a heading that a table has more than once. */
const ambiguous = Symbol("ambiguous");

/** Parses a result by its file extension. Throws `UnreadableResultError`. */
function readResult(name: string, bytes: Uint8Array, pointer: string): unknown {
  if (isReadAsJson(name, pointer)) return parseOnce(parsedJson, name, bytes, parseJsonResult);
  if (!isTableName(name)) return decodeTerminalText(name, bytes).replace(/\n$/, "").split("\n");
  const [rawHeading = [], ...rows] = parseTableResult(name, bytes);
  // A pointer may leave out the spaces around a heading, as in `city, people`.
  const heading = rawHeading.map((head) =>
    pointer.endsWith(`/${escapePointerToken(head)}`) ? head : head.trim(),
  );
  const isRepeated = heading.map((head) => heading.indexOf(head) !== heading.lastIndexOf(head));
  return rows.map((row) =>
    Object.fromEntries(
      heading.map((head, location) => [
        head,
        isRepeated[location] ? ambiguous : (row[location] ?? ""),
      ]),
    ),
  );
}

// A site can show hundreds of figures from one output.
const parsedJson = new WeakMap<Uint8Array, unknown>();
const parsedTables = new WeakMap<Uint8Array, ReturnType<typeof parseTableResult>>();

function parseOnce<Value>(
  cache: WeakMap<Uint8Array, Value>,
  name: string,
  bytes: Uint8Array,
  parse: (name: string, bytes: Uint8Array) => Value,
): Value {
  const value = cache.get(bytes) ?? parse(name, bytes);
  cache.set(bytes, value);
  return value;
}

/** Parses a JSON result as `parseJsonForDisplay` does. Throws `UnreadableResultError`. */
export function parseJsonResult(
  name: string,
  bytes: Uint8Array,
  showString?: (value: string) => string,
): unknown {
  try {
    return parseJsonForDisplay(decodeResultText(name, bytes), showString);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new UnreadableResultError(`${name}:${error.message}. Make the command write valid JSON`);
  }
}

/** Returns whether a pointer selects from JSON. The content never decides, so a figure cannot change its meaning. */
export function isReadAsJson(name: string, pointer: string): boolean {
  return name.endsWith(".json") || (name === "stdout.txt" && !/^(?:\/\d+)?$/.test(pointer));
}

export function isTableName(name: string): boolean {
  return /\.[ct]sv$/.test(name);
}

/** Returns the cells of a table, its heading first. Throws `UnreadableResultError`, which names the row. */
export function parseTableResult(name: string, bytes: Uint8Array): readonly (readonly string[])[] {
  return splitTableResult(name, bytes).filter(hasText);
}

/** Returns every row of a table, including the empty ones. Throws `UnreadableResultError`. */
export function splitTableResult(name: string, bytes: Uint8Array): readonly (readonly string[])[] {
  return parseOnce(parsedTables, name, bytes, splitTable);
}

export function hasText(cells: readonly string[]): boolean {
  return cells.some((cell) => cell.trim() !== "");
}

function splitTable(name: string, bytes: Uint8Array): readonly (readonly string[])[] {
  const text = decodeResultText(name, bytes);
  const split = splitRows(text, guessSeparator(text));
  if (!split.ok) {
    const { code, row } = split.error;
    const reason = code === "quote" ? "has a misplaced quote" : "exceeds the row limit";
    throw new UnreadableResultError(`${name}: row ${row} ${reason}`);
  }
  return split.value;
}

/** Guesses the separator: the candidate that occurs most often in the heading. */
function guessSeparator(text: string): CellSeparator {
  const heading = /[^\r\n]+/.exec(text.replaceAll(/"[^"]*"/g, "x"))?.[0] ?? "";
  const [most = ","] = ([",", ";", "\t"] as const).toSorted(
    (left, right) => heading.split(right).length - heading.split(left).length,
  );
  return most;
}

const shownNamesMax = 12;

/** Describes an array by its length and an object by its keys, for an error message. */
function describeValue(value: unknown): string {
  if (Array.isArray(value)) return `${value.length} entries, from /0 on`;
  if (typeof value !== "object" || value === null) return `only the value ${String(value)}`;
  const names = Object.keys(value);
  const shown = names.slice(0, shownNamesMax).join(", ");
  return `${shown}${names.length > shownNamesMax ? " …" : ""}`;
}
