import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  insertCompletionText,
  pickedCompletion,
} from "@codemirror/autocomplete";
import type { Extension } from "@codemirror/state";
import { type Command, EditorView, keymap } from "@codemirror/view";
import { askBelow, questionPanel } from "./question-panel.ts";

type OfferedNames = {
  readonly replaces: { readonly start: number; readonly end: number };
  readonly items: readonly {
    readonly name: string;
    readonly type: string;
    readonly from: string | null;
    readonly importing: { readonly at: number; readonly text: string } | undefined;
  }[];
};

/** The editor's commands on the names in one file. Each applies its own result. */
export type NameQuestions = {
  readonly complete: (offset: number) => Promise<OfferedNames | undefined>;
  /** Jumps to the definition of the name at an offset. Returns a message if it cannot. */
  readonly goToDefinition: (offset: number) => Promise<string | undefined>;
  readonly rename: (offset: number, name: string) => Promise<string | undefined>;
  readonly format: () => Promise<string | undefined>;
};

export type NameWords = {
  readonly newName: string;
  readonly rename: string;
  readonly noName: string;
  readonly close: string;
};

/** Adds completion, go-to-definition and renaming, on the usual keys. */
export function namesKnown(ask: NameQuestions, words: NameWords): Extension {
  const doing =
    (asked: (view: EditorView) => Promise<string | undefined>): Command =>
    (view) => {
      void asked(view).then(
        (why) => {
          if (why !== undefined) void askBelow(view, { label: why, button: words.close });
        },
        // The worker was ended meanwhile: there is no answer, and the text is as it was.
        () => undefined,
      );
      return true;
    };
  const follow = (offset: number) => doing(() => ask.goToDefinition(offset));
  return [
    autocompletion({ override: [(context) => offered(context, ask)], icons: false }),
    questionPanel,
    keymap.of([
      { key: "F12", run: (view) => follow(view.state.selection.main.head)(view) },
      { key: "F2", run: doing((view) => renamed(view, ask, words)) },
      { key: "Shift-Alt-f", run: doing(() => ask.format()) },
    ]),
    EditorView.domEventHandlers({
      mousedown: (event, view) => {
        const isAsked = event.button === 0 && (event.ctrlKey || event.metaKey);
        const offset = isAsked ? view.posAtCoords(event) : null;
        return offset !== null && follow(offset)(view);
      },
    }),
  ];
}

async function offered(
  context: CompletionContext,
  ask: NameQuestions,
): Promise<CompletionResult | null> {
  if (context.matchBefore(/\w+/) === null && !context.explicit) return null;
  const found = await ask.complete(context.pos);
  if (found === undefined || context.aborted) return null;
  return {
    from: found.replaces.start,
    validFor: /^\w*$/,
    options: found.items.map(({ name, type, from, importing }, order) => ({
      label: name,
      detail: from ?? type,
      sortText: String(order).padStart(5, "0"),
      ...(importing === undefined ? {} : { apply: withImport(importing) }),
    })),
  };
}

/** Inserts a completion and its import as one undo step. */
function withImport(importing: { readonly at: number; readonly text: string }) {
  return (view: EditorView, picked: Completion, from: number, to: number): void => {
    const inserted = insertCompletionText(view.state, picked.label, from, to);
    view.dispatch(
      { ...inserted, annotations: pickedCompletion.of(picked), userEvent: "input.complete" },
      { changes: { from: importing.at, insert: importing.text }, sequential: true },
    );
  };
}

/** Prompts for a new name and renames the name at the cursor. Returns a message if it cannot. */
async function renamed(
  view: EditorView,
  ask: NameQuestions,
  words: NameWords,
): Promise<string | undefined> {
  const { state } = view;
  const offset = state.selection.main.head;
  const word = state.wordAt(offset);
  if (word === null) return words.noName;
  const name = await askBelow(view, {
    label: words.newName,
    value: state.sliceDoc(word.from, word.to),
    button: words.rename,
  });
  return name === undefined ? undefined : ask.rename(offset, name);
}
