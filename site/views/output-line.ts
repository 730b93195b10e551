import { getAtPointer } from "@receipts/formats/json/json-pointer.ts";
import {
  findSourceLine,
  getLinesAround,
  type SourceLine,
} from "@receipts/formats/json/source-line.ts";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import { element, type Markup } from "@receipts/markup/markup.ts";
import escapeRegExp from "escape-string-regexp";

/** The lines of a run's output that contain a number, split around the number. */
export type OutputLine = SourceLine & {
  /** `stdout.txt`, or the output file that holds the value. */
  readonly file: string;
};

/** A run's output file and its standard output. */
export type RunOutputTexts = {
  readonly name: string;
  readonly text: string;
  readonly stdout: string;
};

type PatternBuilder = (document: unknown, pointer: string) => string;

/**
 * Describes how the programs print the values of their JSON outputs to stdout. Each entry pairs a pattern for JSON
 * pointers with a function that builds a pattern for the printed line, whose first group captures the number.
 */
const printedPatterns: readonly (readonly [RegExp, PatternBuilder])[] = [
  [
    /^\/properties\/\d+\/interleavings$/,
    fromSiblingField("name", (name) => `: ${name} \\(\\w+ by (\\d+)`),
  ],
  [/^\/explored\/interleavings$/, () => "\\(\\w+ by \\d+ of (\\d+)\\)"],
  [/^\/admitted$/, () => "^(\\d+) admitted,"],
  [/^\/replay\/orders$/, () => "handlers: (\\d+) orders?"],
  [/^\/replay\/steps$/, () => "orders? with (\\d+) steps?"],
  [/^\/price\/admitted$/, () => "^Admitted (\\d+);"],
  [/^\/price\/bestAnyOrder\/size$/, () => "best in any order (\\d+)"],
  [/^\/price\/arrivalSerial$/, () => "in arrival order (\\d+)"],
  [/^\/price\/bestFixedOrder\/size$/, () => "best in one fixed order (\\d+)"],
  [/^\/scanned\/\w+$/, (_, pointer) => `(\\d+) ${pointer.slice("/scanned/".length)}`],
  [
    /^\/levels\/\d+\/orders$/,
    fromSiblingField("level", (level) => `^${level} .*?(\\d+) interleavings`),
  ],
  [/^\/levels\/\d+\/broken$/, fromSiblingField("level", (level) => `^${level} .*?(\\d+) of`)],
];

/** Returns a pattern builder that passes the sibling field `key` of the JSON value to `buildPattern`. */
function fromSiblingField(key: string, buildPattern: (value: string) => string): PatternBuilder {
  return (document, pointer) => {
    const value = getAtPointer(document, pointer.replace(/[^/]*$/, key));
    return buildPattern(escapeRegExp(String(value)));
  };
}

/**
 * Returns the line in which a run printed the number at `pointer`. If it printed none, returns the surrounding lines
 * of the JSON output. In a text file, the pointer is a line's index. Returns `undefined` if it matches nothing.
 */
export function findOutputLine(
  { name, text, stdout }: RunOutputTexts,
  pointer: string,
): OutputLine | undefined {
  const line = findSourceLine(name, text, pointer);
  if (line === undefined) return undefined;
  const document = tryParseJson(text);
  const value = getAtPointer(document, pointer);
  const number = String(Array.isArray(value) ? value.length : value);
  const buildPattern = printedPatterns.find(([pointerPattern]) =>
    pointerPattern.test(pointer),
  )?.[1];
  const match = buildPattern && new RegExp(buildPattern(document, pointer), "dm").exec(stdout);
  const [start, end] = match?.indices?.[1] ?? [0, 0];
  return start < end && stdout.slice(start, end) === number
    ? { file: "stdout.txt", ...getLinesAround(stdout, { start, end }, start) }
    : { file: name, ...line };
}

/** Renders the lines with the number marked. */
export function renderOutputLine({ before, value, after }: OutputLine): Markup {
  const number = value === "" ? undefined : element("mark", {}, value);
  return element("samp", { lang: "en" }, before, number, after);
}
