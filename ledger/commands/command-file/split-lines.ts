import { CannotRunError } from "@receipts/command-line/context.ts";

/** A line of a command file that has a command. */
export type CommandLine = {
  /** The file and the line's number, such as `coffee.txt:3`. */
  readonly place: string;
  /** The command as it is written, without a leading `evenly` or extra spaces. */
  readonly text: string;
  readonly words: readonly string[];
  /** The comments directly above the line, and at its end. */
  readonly comment: string;
};

/** A phone or a word processor replaces straight double quotes with curved ones. */
const quotedPattern = /"[^"]*"|'[^']*'|“[^”]*”/g;

/** Matches a comment, a word with any quoted parts, or a quote that is not closed. */
const wordPattern = new RegExp(`#.*|(?:[^\\s"'“]|${quotedPattern.source})+|["'“]`, "g");

/** Splits a command file into lines and words. Nothing is expanded. */
export function splitLines(path: string, source: string): readonly CommandLine[] {
  const lines: CommandLine[] = [];
  let comments: string[] = [];
  for (const [index, line] of source.split(/\r\n?|\n/).entries()) {
    const place = `${path}:${index + 1}`;
    const typed: string[] = line.match(wordPattern) ?? [];
    if (typed.length === 0) comments = [];
    if (typed.at(-1)?.startsWith("#")) comments.push(typed.pop()?.replace(/^#+/, "") ?? "");
    if (typed.length === 0) continue;
    if (typed[0] === "evenly") typed.shift();
    const text = typed.join(" ");
    // A shell would read these backslashes as escapes.
    if (/\\(?:["'\s]|$)/.test(text))
      throw new CannotRunError(
        `${place}: a backslash escapes nothing here. Write each command on one line, and put quotes around a title such as "Ann's cake"`,
      );
    if (typed.some((word) => /^["'“]$/.test(word)))
      throw new CannotRunError(
        `${place}: a quote is not closed. Put double quotes around a title such as "Ann's cake"`,
      );
    const words = typed.map((word) => word.replaceAll(quotedPattern, (part) => part.slice(1, -1)));
    lines.push({ place, text, words, comment: comments.join(" ").replaceAll(/\s+/g, " ").trim() });
    comments = [];
  }
  return lines;
}
