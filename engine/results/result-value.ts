import { valueAt } from "@receipts/formats/json/json-pointer.ts";
import { type Separator, splitRows } from "@receipts/formats/tables/split-rows.ts";

/** What a result has at a place, or a sentence that says why it has nothing there. */
export type ResultValue =
  | { readonly ok: true; readonly value: string | number | boolean }
  | { readonly ok: false; readonly why: string };

/**
 * Returns the value at a JSON pointer of a result. A table (`.csv`, `.tsv`) is a list of its rows by heading,
 * so that `/0/people` is a cell; any other text is a list of its lines.
 */
export function resultValue(name: string, bytes: Uint8Array, pointer: string): ResultValue {
  if (pointer !== "" && !pointer.startsWith("/")) {
    return {
      ok: false,
      why: `"${pointer}" is not a JSON pointer. Start it with a slash, such as /0/people`,
    };
  }
  const document = readResult(name, bytes);
  const value = valueAt(document, pointer);
  if (typeof value === "string" || typeof value === "number" || typeof value === "boolean") {
    return { ok: true, value };
  }
  const parts = pointer.split("/");
  while (parts.length > 1 && valueAt(document, parts.join("/")) === undefined) parts.pop();
  const found = parts.join("/");
  const at = found === "" ? name : `${name} at ${found}`;
  return { ok: false, why: `${at} has ${contentOf(valueAt(document, found))}` };
}

/** Parses a result by its file ending. Throws a SyntaxError for invalid JSON. */
function readResult(name: string, bytes: Uint8Array): unknown {
  const text = new TextDecoder().decode(bytes);
  if (name.endsWith(".json")) return JSON.parse(text);
  if (!/\.[ct]sv$/.test(name)) return text.replace(/\n$/, "").split("\n");
  const table = tableOf(name, text);
  const [heading = [], ...rows] = table;
  return rows.map((row) => Object.fromEntries(heading.map((head, at) => [head, row[at] ?? ""])));
}

/** Returns the cells of a table, its heading first. Throws an error that names the row that cannot be read. */
export function tableOf(name: string, text: string): readonly (readonly string[])[] {
  const split = splitRows(text, separatorOf(text));
  if (!split.ok) {
    const { code, row } = split.problem;
    const why = code === "quote" ? "has a misplaced quote" : "exceeds the row limit";
    throw new Error(`${name}: row ${row} ${why}`);
  }
  return split.value.filter((cells) => cells.some((cell) => cell !== ""));
}

/** Guesses the separator: the candidate that occurs most often in the heading. */
function separatorOf(text: string): Separator {
  const heading = text.slice(0, text.search(/[\r\n]|$/)).replaceAll(/"[^"]*"/g, "");
  const [most = ","] = ([",", ";", "\t"] as const).toSorted(
    (left, right) => heading.split(right).length - heading.split(left).length,
  );
  return most;
}

const namesShown = 12;

/** Describes an array by its length and an object by its keys, for an error message. */
function contentOf(value: unknown): string {
  if (Array.isArray(value)) return `${value.length} entries, from /0 on`;
  if (typeof value !== "object" || value === null) return `only the value ${JSON.stringify(value)}`;
  const names = Object.keys(value);
  const shown = names.slice(0, namesShown).join(", ");
  return `${shown}${names.length > namesShown ? " …" : ""}`;
}
