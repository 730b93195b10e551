import { type Extension, StateEffect, StateField, type TransactionSpec } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView } from "@codemirror/view";

const setMark = StateEffect.define<number | undefined>();

const mark = Decoration.line({ class: "marked-line" });

/** Highlights one line until its text changes or the highlight is removed. */
export const markedLine: Extension = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, transaction) {
    const effect = transaction.effects.find((candidate) => candidate.is(setMark));
    if (effect === undefined) return marks.map(transaction.changes);
    return effect.value === undefined ? Decoration.none : Decoration.set(mark.range(effect.value));
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** Highlights the line that starts at an offset. Pass undefined to remove the highlight. */
export function markLine(lineStart: number | undefined): TransactionSpec {
  return { effects: setMark.of(lineStart) };
}
