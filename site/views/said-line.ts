import { regionOfPointer } from "@receipts/formats/json/json-place.ts";
import { valueAt } from "@receipts/formats/json/json-pointer.ts";
import { element, type Markup } from "../markup/markup.ts";

/** The lines of a run's output that contain a number, split around the number. */
export type SaidLine = {
  /** `stdout.txt`, or the product that holds the value. */
  readonly file: string;
  readonly before: string;
  /** Empty for a list, whose length is not in the file. */
  readonly said: string;
  readonly after: string;
};

/** What a run wrote: a JSON product, and what it printed. */
export type Written = { readonly name: string; readonly text: string; readonly printed: string };

type Sentence = (document: unknown, pointer: string) => string;

/** How programs print the values of their documents: by pointer, a pattern with the number as its group. */
const sentences: readonly (readonly [RegExp, Sentence])[] = [
  [/^\/properties\/\d+\/interleavings$/, besides("name", (name) => `: ${name} \\(\\w+ by (\\d+)`)],
  [/^\/explored\/interleavings$/, () => "\\(\\w+ by \\d+ of (\\d+)\\)"],
  [/^\/admitted$/, () => "^(\\d+) admitted,"],
  [/^\/replay\/orders$/, () => "handlers: (\\d+) orders"],
  [/^\/replay\/steps$/, () => "orders with (\\d+) steps"],
  [/^\/price\/admitted$/, () => "^Admitted (\\d+);"],
  [/^\/price\/bestAnyOrder\/size$/, () => "best in any order (\\d+)"],
  [/^\/price\/arrivalSerial$/, () => "in arrival order (\\d+)"],
  [/^\/price\/bestFixedOrder\/size$/, () => "best in one fixed order (\\d+)"],
  [/^\/scanned\/\w+$/, (_, pointer) => `(\\d+) ${pointer.slice("/scanned/".length)}`],
  [/^\/levels\/\d+\/orders$/, besides("level", (level) => `^${level} .*?(\\d+) interleavings`)],
  [/^\/levels\/\d+\/broken$/, besides("level", (level) => `^${level} .*?(\\d+) of`)],
];

/** Builds a pattern from the value's sibling field `key`. */
function besides(key: string, sentence: (value: string) => string): Sentence {
  return (document, pointer) => {
    const value = valueAt(document, pointer.replace(/[^/]*$/, key));
    return sentence(String(value).replaceAll(/[^\w\s]/g, "\\$&"));
  };
}

/**
 * Returns the line that a run printed with the number at `pointer`; where it printed none, the lines of the
 * product around it. `undefined` where the pointer leads nowhere.
 */
export function saidLine({ name, text, printed }: Written, pointer: string): SaidLine | undefined {
  const document: unknown = JSON.parse(text);
  const value = valueAt(document, pointer);
  if (value === undefined) return undefined;
  const number = String(Array.isArray(value) ? value.length : value);
  const sentence = sentences.find(([places]) => places.test(pointer))?.[1];
  const found = sentence && new RegExp(sentence(document, pointer), "dm").exec(printed);
  const [start, end] = found?.indices?.[1] ?? [0, 0];
  return start < end && printed.slice(start, end) === number
    ? { file: "stdout.txt", ...linesAround(printed, { start, end }, start) }
    : { file: name, ...valueIn(text, pointer, Array.isArray(value)) };
}

/** Returns the lines of a JSON value and the fields just before it. For a list, returns only its first line. */
function valueIn(text: string, pointer: string, isList: boolean): Omit<SaidLine, "file"> {
  const { start, end } = regionOfPointer(text, pointer);
  if (isList) return linesAround(text, { start: start + 1, end: start + 1 }, start);
  const opening = text.lastIndexOf("{", start);
  const isNear = text.slice(opening, start).split("\n").length <= 7;
  // Include the object's key, if it has one.
  const from = text.startsWith(": ", opening - 2) ? opening : opening + 2;
  return linesAround(text, { start, end }, isNear ? from : start);
}

/** Returns whole lines from the one that holds `from` to the end of the number's, without their indentation. */
function linesAround(
  text: string,
  { start, end }: { readonly start: number; readonly end: number },
  from: number,
): Omit<SaidLine, "file"> {
  const first = text.lastIndexOf("\n", from - 1) + 1;
  const last = text.indexOf("\n", end);
  const indentation = /^ */.exec(text.slice(first))?.[0] ?? "";
  return {
    before: text.slice(first, start).replaceAll(new RegExp(`^${indentation}`, "gm"), ""),
    said: text.slice(start, end),
    after: text.slice(end, last < 0 ? text.length : last),
  };
}

/** Renders the lines with the number marked. */
export function saidLineView({ before, said, after }: SaidLine): Markup {
  const number = said === "" ? undefined : element("mark", {}, said);
  return element("samp", { lang: "en" }, before, number, after);
}
