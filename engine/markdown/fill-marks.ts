import { type ResultValue, resultValue, tableOf } from "../results/result-value.ts";

// A result in a plain Markdown file stands between two comments, which no reader sees:
//
//     Both cities have <!-- receipts cities/sum sum.json /people -->1818353<!-- /receipts --> people.
//
// Without a place, a table becomes a table of Markdown, and any other text a block of code.

const mark =
  /(<!-- receipts (?<id>\S+) (?<file>\S+)(?: (?<pointer>\/\S*))? -->)(?<shown>[\s\S]*?)(<!-- \/receipts -->)/g;

const shownMax = 60;

/** A marked figure that is out of date, or that names no result. */
type MarkProblem = { readonly line: number; readonly sentence: string };

export type Filled = { readonly text: string; readonly problems: readonly MarkProblem[] };

/** Returns a test for whether an offset lies outside code, where marks are only examples. */
function outsideCode(text: string): (at: number) => boolean {
  const code = [...text.matchAll(/^(```|~~~)[\s\S]*?^\1|`[^`\n]*`/gm)];
  return (at) => !code.some(({ index, 0: { length } }) => index <= at && at < index + length);
}

/** Returns the ids of the runs that a Markdown text has figures of. */
export function markedRuns(text: string): ReadonlySet<string> {
  const isShown = outsideCode(text);
  const marks = [...text.matchAll(mark)].filter(({ index }) => isShown(index));
  return new Set(marks.map(({ groups }) => groups?.["id"] ?? ""));
}

/**
 * Updates the marked figures of a Markdown text, and lists those that were wrong. `read` returns a file
 * of a run, or undefined.
 */
export function fillMarks(
  text: string,
  read: (id: string, file: string) => Uint8Array | undefined,
): Filled {
  const problems: MarkProblem[] = [];
  const isShown = outsideCode(text);
  const filled = text.replaceAll(mark, (...matched) => {
    const groups: Readonly<Record<string, string | undefined>> = matched.at(-1);
    const [whole, open, , , , , close] = matched;
    const { id = "", file = "", pointer, shown = "" } = groups;
    const offset: number = matched.at(-3);
    if (!isShown(offset)) return whole;
    const line = text.slice(0, offset).split("\n").length;
    const value = shownIn(file, read(id, file), pointer);
    if (!value.ok) {
      problems.push({ line, sentence: `${id}: ${value.why}` });
      return whole;
    }
    if (String(value.value) === shown) return whole;
    const place = [id, file, ...(pointer === undefined ? [] : [pointer])].join(" ");
    problems.push({
      line,
      sentence: `${place} is ${brief(value.value)}; the text says ${brief(shown)}`,
    });
    return `${open}${value.value}${close}`;
  });
  return { text: filled, problems };
}

function shownIn(
  file: string,
  bytes: Uint8Array | undefined,
  pointer: string | undefined,
): ResultValue {
  if (bytes === undefined) return { ok: false, why: `the run has no output ${file}` };
  if (pointer !== undefined) return resultValue(file, bytes, pointer);
  const text = new TextDecoder().decode(bytes);
  if (!/\.[ct]sv$/.test(file))
    return { ok: true, value: `\n\n\`\`\`\n${text.trimEnd()}\n\`\`\`\n\n` };
  const [heading = [], ...rows] = tableOf(file, text);
  const lines = [heading, heading.map(() => "---"), ...rows].map(
    (cells) => `| ${cells.map(cellText).join(" | ")} |`,
  );
  return { ok: true, value: `\n\n${lines.join("\n")}\n\n` };
}

/** Returns a cell as Markdown shows it: as text, on one line. */
function cellText(cell: string): string {
  return cell.replaceAll(/[\\`*_[\]<>|]/g, "\\$&").replaceAll(/\s*\n\s*/g, " ");
}

function brief(value: string | number | boolean): string {
  const text = String(value).trim().replaceAll(/\s+/g, " ");
  if (text === "") return "nothing";
  return text.length > shownMax ? `${text.slice(0, shownMax - 1)}…` : text;
}
