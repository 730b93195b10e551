import type { Range } from "../../markdown/markdown-layout.ts";
import type { SourceCell } from "../source/source.ts";

/** A part of the text that the Markdown parser takes as one node. */
export type Mark = Range &
  (
    | { readonly kind: "erased"; readonly isBlock: boolean }
    | { readonly kind: "cell"; readonly cell: SourceCell }
    | { readonly kind: "formula"; readonly tex: string; readonly isDisplay: boolean }
    | { readonly kind: "attributes"; readonly raw: string }
    /** `name` is that of an HTML element, or one of `constructs`. */
    | { readonly kind: "opening"; readonly name: string; readonly raw: string }
    /** `opening` is the start of the mark that this one closes. */
    | { readonly kind: "closing"; readonly name: string; readonly opening: number | undefined }
  );

export type Opening = Extract<Mark, { kind: "opening" }>;

export const constructs = { division: ":::", span: "[", footnote: "^[" } as const;

/** Fills the place of text that the parser must not see. */
export const maskCharacter = "\ufffc";

export function isBlockMark(mark: Mark): boolean {
  if (mark.kind === "erased") return mark.isBlock;
  return mark.kind === "cell" || ("name" in mark && mark.name === constructs.division);
}

/** Sorts marks, and leaves out those inside another. Hidden blocks that overlap become one. */
export function listOutermost(marks: readonly Mark[]): readonly Mark[] {
  const outermost: Mark[] = [];
  for (const mark of marks.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    const last = outermost.at(-1);
    if (last === undefined || mark.start >= last.end) outermost.push(mark);
    else if (mark.end > last.end) outermost.splice(-1, 1, { ...last, end: mark.end });
  }
  return outermost;
}

/** Overwrites erased text, so that no later step can show it. No offset moves. */
export function maskText(text: string, marks: readonly Mark[]): string {
  let masked = "";
  for (const { kind, start, end } of listOutermost(marks)) {
    masked += text.slice(masked.length, start);
    masked +=
      kind === "erased" || kind === "cell"
        ? "<".padEnd(end - start, maskCharacter)
        : // The lines and bars of a formula must not start a list item or a table cell.
          text.slice(start, end).replaceAll(/[\n|]/g, " ");
  }
  return masked + text.slice(masked.length);
}
