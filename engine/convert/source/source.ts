import type { Range } from "../../markdown/markdown-layout.ts";
import type { Fields } from "./fields.ts";

/** A post as one text with LF line ends. Every range of a conversion refers to this text. */
export type Source = {
  readonly file: string;
  readonly text: string;
  readonly isJupyter: boolean;
  /** The parts of the text that are the code cells of a Jupyter notebook. */
  readonly cells: readonly SourceCell[];
  /** The fields of a fastpages header. */
  readonly header: readonly PlacedField[];
  /** The text cells that fastpages does not show: the header, and those with the line `#hide`. */
  readonly unshownCells: readonly Range[];
  /** Returns the file's name with the lines or cells of a range. */
  readonly locate: (range: Range) => string;
};

export type SourceCell = Range & {
  readonly language: string;
  readonly code: string;
  /** The options outside the code: a fence's attributes, or a Jupyter cell's metadata. */
  readonly options: Fields;
};

export type PlacedField = { readonly key: string; readonly value: unknown; readonly place: Range };

export function normalizeLineEnds(text: string): string {
  return text.replaceAll(/\r\n?/g, "\n");
}

export function formatSpan(first: number, last: number): string {
  return last > first ? `${first}-${last}` : `${first}`;
}
