import type { Range } from "../markdown/markdown-layout.ts";

/** One line of the report. A `task` needs the author, while the post works without a `dropped` part. */
export type Note = Range & { readonly kind: "dropped" | "task"; readonly message: string };

export type Notes = ReturnType<typeof createNotes>;

/** The place of a note about the whole post. */
export const wholePost: Range = { start: 0, end: 0 };

/** A longer quotation is cut off. */
const excerptLengthMax = 80;

export function createNotes() {
  const notes: Note[] = [];
  const add =
    (kind: Note["kind"]) =>
    ({ start, end }: Range, message: string): void => {
      notes.push({ kind, start, end, message });
    };
  return {
    addDropped: add("dropped"),
    addTask: add("task"),
    list: (): readonly Note[] => notes.toSorted((one, other) => one.start - other.start),
  };
}

/** Returns the start of a text, as one line without control characters. */
export function formatExcerpt(text: string): string {
  const line = text.replaceAll(/[\s\p{Cc}]+/gu, " ").trim();
  return line.length > excerptLengthMax ? `${line.slice(0, excerptLengthMax)}…` : line;
}

/** Returns a function that finds successive parts of a range. A part that is not written there gets the whole range. */
export function createPartFinder(text: string, range: Range): (part: string) => Range {
  const content = text.slice(range.start, range.end);
  let next = 0;
  return (part) => {
    const at = content.indexOf(part, next);
    if (at < 0) return range;
    next = at + part.length;
    return { start: range.start + at, end: range.start + next };
  };
}
