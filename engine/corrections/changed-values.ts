import type { CorrectedValue } from "@receipts/formats/engine/corrections.ts";
import { splitPointer } from "@receipts/formats/json/json-pointer.ts";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import { isText, sha256 } from "../bytes.ts";
import { findAnnouncements } from "../results/announcements.ts";
import { isReadAsCsv } from "../results/csv.ts";
import { decodeResultText, decodeTerminalText, isStreamName } from "../results/result-text.ts";
import { listJsonLeaves } from "./json-leaves.ts";

/** A version of an output. Of a notebook, only the `shownCells` are compared. */
type OutputVersion = {
  readonly text: string;
  readonly shownCells?: ReadonlySet<number> | undefined;
};

/** A line, or a JSON value that is no list or object. */
type Item = Pick<CorrectedValue, "pointer" | "context"> & {
  readonly text: string;
  readonly start: number;
  /** The items of two versions are paired within a group. */
  readonly group: string;
  /** The number of the notebook's cell that printed it. */
  readonly cell?: number | undefined;
};

/** Further values of an output, and longer ones, are not quoted. */
const valuesMax = 100;
const valueLengthMax = 300;

/** Matches `-1.5e3` and the `12` of `12ms`, but not the digits of `user17`. */
const plainNumber = /(?<!\w)[-−]?\d+(?:\.\d+)?(?:e[-+]?\d+)?/gi;
/** Matches `1,234` in `1,234.5`. */
const groupedDigits = /(?<![\w,.])\d{1,3}(?:,\d{3})+(?!,?\d)/g;

/** Returns the text of an output as a page shows it, or undefined for a picture or binary data. */
export function decodeOutput(name: string, bytes: Buffer): string | undefined {
  if (!isText(bytes) || /\.svg$/i.test(name)) return undefined;
  return isStreamName(name) ? decodeTerminalText(name, bytes) : decodeResultText(name, bytes);
}

/** Returns whether two texts differ in their numbers, and in nothing else but the spaces that align them. */
export function differsOnlyInNumbers(output: string, one: string, other: string): boolean {
  return collapse(one) !== collapse(other) && getShape(output, one) === getShape(output, other);
}

/** Returns the lines or JSON values that differ only in their numbers. It leaves out any whose pairing is in doubt. */
export function findChangedValues(
  output: string,
  before: OutputVersion,
  after: OutputVersion,
): readonly CorrectedValue[] {
  const listShown = ({ text, shownCells }: OutputVersion) =>
    listItems(output, text).filter(({ cell = 0 }) => shownCells?.has(cell) ?? true);
  const olds = Map.groupBy(listShown(before), ({ group }) => group);
  return [...Map.groupBy(listShown(after), ({ group }) => group)]
    .flatMap(([group, items]) => pairItems(olds.get(group) ?? [], items))
    .filter(([old, item]) => differsOnlyInNumbers(output, old.text, item.text))
    .filter((pair) => pair.every(({ text }) => text.length <= valueLengthMax))
    .sort(([, one], [, other]) => one.start - other.start)
    .slice(0, valuesMax)
    .map(([old, { pointer, context, text }]) => ({
      output,
      ...(pointer !== undefined && { pointer }),
      context,
      before: old.text,
      after: text,
    }));
}

/** Puts the old values back into an output. It skips, and does not count, those whose new value is no longer in its place. */
export function undoValues(
  output: string,
  text: string,
  values: readonly CorrectedValue[],
): { readonly text: string; readonly count: number } {
  const toKey = (...parts: readonly (string | undefined)[]) => JSON.stringify(parts);
  const olds = new Map(
    values
      .filter(({ before, after }) => differsOnlyInNumbers(output, before, after))
      .map(({ pointer, context, before, after }) => [toKey(pointer, context, after), before]),
  );
  let [undone, end, count] = ["", 0, 0];
  for (const item of olds.size === 0 ? [] : listItems(output, text)) {
    const old = olds.get(toKey(item.pointer, item.context, item.text));
    if (old === undefined) continue;
    undone += text.slice(end, item.start) + old;
    end = item.start + item.text.length;
    count += 1;
  }
  return { text: undone + text.slice(end), count };
}

/** Pairs the changed items by position. If one came, went or moved, an old value could be taken for another's. */
function pairItems(olds: readonly Item[], items: readonly Item[]): (readonly [Item, Item])[] {
  if (olds.length !== items.length) return [];
  const pairs = items.flatMap((item, at) => {
    const old = olds[at];
    return old === undefined || old.text === item.text ? [] : [[old, item] as const];
  });
  const replaced = new Set(pairs.map(([old]) => old.text));
  return pairs.some(([, item]) => replaced.has(item.text)) ? [] : pairs;
}

function listItems(output: string, text: string): readonly Item[] {
  const document =
    output.endsWith(".json") || isStreamName(output) ? tryParseJson(text) : undefined;
  return typeof document === "object" ? listValues(text, document) : listLines(output, text);
}

/** The context of a line is its rank among equal ones, as in `2/3`, so it survives edits of other lines. */
function listLines(output: string, text: string): readonly Item[] {
  const lines = text.split("\n");
  const announcements = new Map(findAnnouncements(lines).map((each) => [each.at, each]));
  const counts = Map.groupBy(lines, (line) => line);
  const ranks = new Map<string, number>();
  let [end, kind, cell] = [0, "", 0];
  return lines.flatMap((line, at) => {
    const start = end;
    end += line.length + 1;
    const announcement = announcements.get(at);
    if (announcement?.kind === "cell" || announcement?.kind === "value")
      [kind, cell] = [announcement.kind, Number(announcement.subject)];
    if (announcement) return [];
    ranks.set(line, (ranks.get(line) ?? 0) + 1);
    const context = `${ranks.get(line)}/${counts.get(line)?.length}`;
    return { text: line, start, cell, context, group: `${kind} ${getShape(output, line)}` };
  });
}

/**
 * An index does not identify a record. So the context of a value in a list is a digest of the list's length, and of the
 * record without its numbers.
 */
function listValues(text: string, document: unknown): readonly Item[] {
  const contexts = new Map<unknown, string>();
  const getContext = (pointer: string) => {
    let value = document;
    for (const key of splitPointer(pointer)) {
      const child: unknown = Object(value)[key];
      if (Array.isArray(value)) {
        const describe = (list: readonly unknown[]) =>
          `${list.length} ${getShape("", JSON.stringify(child))}`;
        const context = contexts.get(child) ?? sha256(Buffer.from(describe(value))).slice(0, 8);
        if (typeof child === "object") contexts.set(child, context);
        return context;
      }
      value = child;
    }
    return "";
  };
  return listJsonLeaves(text).map((leaf) => {
    const context = getContext(leaf.pointer);
    return { ...leaf, context, group: `${context} ${leaf.pointer}` };
  });
}

/** Replaces each number: `Total:  1,234.5 kg` gives `Total: 0 kg`. In a table, a comma separates two numbers. */
function getShape(output: string, text: string): string {
  const ungrouped = isReadAsCsv(output) ? text : text.replaceAll(groupedDigits, "0");
  return collapse(ungrouped.replaceAll(plainNumber, "0"));
}

function collapse(text: string): string {
  return text.replaceAll(/\s+/g, " ").trim();
}
