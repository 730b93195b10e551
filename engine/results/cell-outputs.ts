import { failure, type Result, success } from "@receipts/formats/result.ts";
import { decodeText } from "@receipts/formats/text/decode-text.ts";
import { type Announcement, findAnnouncements } from "./announcements.ts";
import type { LineRange } from "./listing.ts";

/** Some lines of standard output, or a table, picture or formula that a cell has written. */
export type CellOutput = { readonly lines: LineRange } | { readonly file: string };

/** `cell` counts cells and inline values from 1. */
type CellProblem = { readonly cell: number; readonly message: string };

/**
 * Cuts a notebook's standard output into the outputs of each cell. Fails unless every cell ran once, in order and to its
 * end, and a page can show what it printed. `files` are the outputs of the run.
 */
export function splitCellOutputs(
  lines: readonly string[],
  files: readonly string[],
): Result<readonly (readonly CellOutput[])[], CellProblem> {
  const marks = findAnnouncements(lines);
  const disorder = checkOrder(marks, files) ?? checkEnds(marks, lines);
  if (disorder) return failure(disorder);
  const cells: CellOutput[][] = [];
  for (const [index, { at, kind, subject }] of marks.slice(0, -1).entries()) {
    if (kind === "file") cells.at(-1)?.push({ file: subject });
    else cells.push([]);
    const next = marks[index + 1];
    const text = lines.slice(at + 1, next?.at);
    const message = kind === "value" ? checkValue(text, next) : undefined;
    if (message) return failure({ cell: cells.length, message });
    if (text.some((line) => line.includes("\0")))
      return failure({ cell: cells.length, message: "the cell prints binary data. Print text" });
    const [first, last] = [text.findIndex(hasText), text.findLastIndex(hasText)];
    if (first >= 0) cells.at(-1)?.push({ lines: [at + 2 + first, at + 2 + last] });
  }
  return success(cells);
}

/** Describes an output that is not text. Unlike a component, a cell or block cannot declare an encoding. */
export function checkPrintedText(subject: "cell" | "block", bytes: Uint8Array): string | undefined {
  if (decodeText(bytes).ok) return undefined;
  return `the ${subject}'s output is not UTF-8 text. Print UTF-8, for example through \`iconv -f windows-1252 -t utf-8\``;
}

/** Finds the first cell whose part of a notebook's standard output is not text. */
export function findUndecodableCell(stdout: Uint8Array): CellProblem | undefined {
  const message = checkPrintedText("cell", stdout);
  if (message === undefined) return undefined;
  // With one character for each byte, an offset in the text is also one in the output.
  const lines = new TextDecoder("latin1").decode(stdout).split("\n");
  let end = 0;
  const at = lines.findIndex(({ length }) => {
    const start = end;
    end += length + 1;
    // The previous line break is included, so that no line starts with a byte order mark.
    return !decodeText(stdout.subarray(Math.max(start - 1, 0), end)).ok;
  });
  return { cell: findCellOfLine(lines, at) ?? 1, message };
}

/** Returns the number of the cell that printed a line, given by its index. */
export function findCellOfLine(lines: readonly string[], at: number): number | undefined {
  const start = findAnnouncements(lines.slice(0, at)).findLast(isStart);
  return start && Number(start.subject);
}

/** A cell that prints an announcement itself adds one that is repeated, out of order or without its file. */
function checkOrder(marks: readonly Announcement[], files: readonly string[]) {
  let cell = 0;
  const unused = new Set(files);
  for (const mark of marks) {
    const { kind, subject, text } = mark;
    const isExpected =
      kind === "file"
        ? cell > 0 && unused.delete(subject)
        : Number(subject) === cell + (isStart(mark) ? 1 : 0) &&
          (isStart(mark) || mark === marks.at(-1));
    if (!isExpected) {
      const message = `the line ${text} is out of place at or before this cell. Such a line separates the outputs, so a cell must not print it, and a statement must end in the cell where it starts`;
      return { cell: Math.max(cell, 1), message };
    }
    if (isStart(mark)) cell += 1;
  }
  return undefined;
}

function checkEnds(marks: readonly Announcement[], lines: readonly string[]) {
  const [first, last] = [marks[0], marks.at(-1)];
  const cell = Math.max(marks.filter(isStart).length, 1);
  if (first === undefined || last?.kind !== "end of") {
    const message =
      "the notebook ended in this cell, so the rest never ran. Do not exit in a cell, or redirect the output of later cells";
    return { cell, message };
  }
  if (lines.slice(0, first.at).some(hasText)) {
    const message =
      "an imported module prints before the first cell starts. Import it in its cell with `await import(…)`";
    return { cell: 1, message };
  }
  if (!lines.slice(last.at + 1).some(hasText)) return undefined;
  const message =
    "the notebook prints after its last cell has ended. Wait for that work in the cell that starts it, as with `await` or `wait`";
  return { cell, message };
}

function checkValue(text: readonly string[], next: Announcement | undefined): string | undefined {
  const [value, ...more] = text.filter(hasText);
  if (more.length > 0 || next?.kind === "file")
    return "the inline value is more than one line of text. Select a single value, or show it in a cell";
  if (value === undefined) return "the inline value is empty. Give it some text, or remove it";
  if (/\[object [A-Z]\w*\]/.test(value))
    return "the inline value is an object without a text. Select a field of it, await it, or print it in a cell";
  return undefined;
}

function isStart({ kind }: Announcement): boolean {
  return kind === "cell" || kind === "value";
}

function hasText(line: string): boolean {
  return line.trim() !== "";
}
