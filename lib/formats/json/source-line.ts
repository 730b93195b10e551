import { locateJsonPointer } from "./json-location.ts";
import { getAtPointer } from "./json-pointer.ts";
import { tryParseJson } from "./try-parse-json.ts";

/** The lines of an output that contain a figure, split around it. */
export type SourceLine = {
  readonly before: string;
  /** Empty if the figure is the length of a list, because the file does not contain that length. */
  readonly value: string;
  readonly after: string;
};

/** The number of characters kept on each side of a value. JSON without line breaks would otherwise be shown whole. */
const contextMax = 300;

/** Returns the line of a text whose index is the pointer, or else the lines around a JSON value. */
export function findSourceLine(
  name: string,
  text: string,
  pointer: string,
): SourceLine | undefined {
  if (!name.endsWith(".json")) {
    const line = getAtPointer(text.split(/\r?\n/), pointer);
    if (typeof line === "string") return { before: "", value: line, after: "" };
  }
  const value = getAtPointer(tryParseJson(text), pointer);
  return value === undefined ? undefined : getJsonLines(text, pointer, Array.isArray(value));
}

/** Returns the lines of a JSON value and the fields just before it. For a list, returns only its first line. */
function getJsonLines(text: string, pointer: string, isList: boolean): SourceLine {
  const { start, end } = locateJsonPointer(text, pointer);
  if (isList) return getLinesAround(text, { start: start + 1, end: start + 1 }, start);
  const objectStart = text.lastIndexOf("{", start);
  const isNear = text.slice(objectStart, start).split("\n").length <= 7;
  // Include the object's key, if it has one.
  const from = text.startsWith(": ", objectStart - 2) ? objectStart : objectStart + 2;
  return getLinesAround(text, { start, end }, isNear ? from : start);
}

/**
 * Returns the whole lines from the one that contains `from` to the one that contains the number, without their
 * indentation.
 */
export function getLinesAround(
  text: string,
  { start, end }: { readonly start: number; readonly end: number },
  from: number,
): SourceLine {
  const first = text.lastIndexOf("\n", from - 1) + 1;
  const last = text.indexOf("\n", end);
  const indentation = /^ */.exec(text.slice(first))?.[0] ?? "";
  const before = text.slice(first, start).replaceAll(new RegExp(`^${indentation}`, "gm"), "");
  const after = text.slice(end, last < 0 ? text.length : last);
  return {
    before: before.length > contextMax ? `…${before.slice(-contextMax)}` : before,
    value: text.slice(start, end),
    after: after.length > contextMax ? `${after.slice(0, contextMax)}…` : after,
  };
}
