import type { Range } from "../../markdown/markdown-layout.ts";
import { createNotes, type Notes } from "../notes.ts";
import { parseVisibleField } from "../source/fastpages.ts";
import type { PlacedField, Source } from "../source/source.ts";
import type { Mark } from "./marks.ts";
import { parseMarked } from "./parse-marked.ts";
import { buildVisibleTree } from "./visible-tree.ts";

/**
 * Erases the text cells that fastpages does not show, and returns the header's fields that no markup hides. This follows
 * the scan, because such a cell can start a comment, a hidden block or a hidden section, or be inside one.
 */
export function eraseUnshownCells(
  { text, header, unshownCells }: Source,
  marks: readonly Mark[],
  notes: Notes,
): { readonly marks: readonly Mark[]; readonly header: readonly PlacedField[] } {
  if (unshownCells.length === 0) return { marks, header };
  const touchesCell = ({ start, end }: Range) =>
    unshownCells.some((cell) => cell.start < end && start < cell.end);
  const removals = createNotes();
  buildVisibleTree(parseMarked(text, marks), removals);
  const sections = removals.list().filter(touchesCell);
  for (const section of sections) notes.addDropped(section, section.message);
  const hidden = [...sections, ...marks.filter(({ kind }) => kind === "erased")];
  return {
    marks: [
      ...marks.filter((mark) => mark.kind === "erased" || !touchesCell(mark)),
      ...[...unshownCells, ...sections].map(
        ({ start, end }): Mark => ({ kind: "erased", start, end, isBlock: true }),
      ),
    ],
    header: header.flatMap(({ place }) => parseVisibleField(text, place, hidden)),
  };
}
