import type { Range } from "../../markdown/markdown-layout.ts";
import { UnusableFileError } from "../../unusable-file.ts";
import type { Source } from "../source/source.ts";
import type { Mark } from "./marks.ts";
import { listNodes, parseMarked } from "./parse-marked.ts";

/** A post is refused once its repeated parses have read this many characters. */
const reparsedLengthMax = 5_000_000;

/** Locates the code of a post during a scan, which adds to `marks`. The offsets of successive calls must not decrease. */
export function createCodeFinder(source: Source, marks: readonly Mark[]) {
  const listCode = () =>
    listNodes(parseMarked(source.text, marks))
      .filter(({ node }) => node.type === "code" || node.type === "inlineCode")
      .filter((code) => code.node.type !== "code" || !isIndentedMarkup(source.text, code))
      .reverse();
  let remaining = listCode();
  let reparsedLength = 0;

  const findAt = (at: number): Range | undefined => {
    while ((remaining.at(-1)?.end ?? Infinity) <= at) remaining.pop();
    const next = remaining.at(-1);
    return next && next.start <= at ? next : undefined;
  };

  /** Parses the post again if code seemed to start inside a token, such as a comment, and to end after it. */
  const skip = (token: Range): void => {
    if ((findAt(token.end)?.start ?? Infinity) >= token.end) return;
    reparsedLength += source.text.length;
    if (reparsedLength > reparsedLengthMax)
      throw new UnusableFileError(
        `${source.locate(token)}: too many comments have an unmatched backtick or fence. Delete them, or split the post.`,
      );
    remaining = listCode();
  };

  return { findAt, skip };
}

/** Returns whether a code block may be indented HTML, which Pandoc does not take for code, and which can hide text. */
export function isIndentedMarkup(text: string, { start, end }: Range): boolean {
  const block = text.slice(start, end);
  return (
    !/^(?:```|~~~)/.test(block) &&
    /<!--|<\/\w|<(?:div|script|style)\b|<\w+ (?:[\w-]+=|hidden)|```|:::/i.test(block)
  );
}
