import { type Extension, StateEffect, StateField } from "@codemirror/state";
import { type EditorView, type PanelConstructor, showPanel } from "@codemirror/view";

type Question = {
  readonly label: string;
  /** The field's initial value. If it is omitted, the panel only shows a message. */
  readonly value?: string;
  readonly button: string;
};

const setPanel = StateEffect.define<PanelConstructor | null>();

const shown = StateField.define<PanelConstructor | null>({
  create: () => null,
  update: (panel, { effects }) => {
    const effect = effects.findLast((it) => it.is(setPanel));
    return effect === undefined ? panel : effect.value;
  },
  provide: (field) => showPanel.from(field),
});

/** A prompt below the editor's text. Switching files dismisses it. */
export const questionPanel: Extension = shown;

/** Shows a prompt. Returns what the reader typed, or undefined if they closed it. */
export function askBelow(view: EditorView, question: Question): Promise<string | undefined> {
  const { promise, resolve } = Promise.withResolvers<string | undefined>();
  const close = (answer: string | undefined): void => {
    resolve(answer);
    view.dispatch({ effects: setPanel.of(null) });
    view.focus();
  };
  view.dispatch({
    effects: setPanel.of(() => {
      const form = formOf(question);
      form.addEventListener("submit", (event) => {
        event.preventDefault();
        const field = form.querySelector("input");
        close(field === null || field.value === "" ? undefined : field.value);
      });
      form.addEventListener("keydown", (event) => {
        if (event.key === "Escape") close(undefined);
      });
      const first = form.querySelector("input") ?? form.querySelector("button");
      return {
        dom: form,
        mount: () => {
          first?.focus();
          if (first instanceof HTMLInputElement) first.select();
        },
        destroy: () => resolve(undefined),
      };
    }),
  });
  return promise;
}

function formOf({ label, value, button }: Question): HTMLFormElement {
  const form = document.createElement("form");
  form.className = "question";
  const words = document.createElement(value === undefined ? "span" : "label");
  words.append(`${label} `);
  if (value === undefined) words.role = "alert";
  else {
    const field = document.createElement("input");
    field.value = value;
    field.spellcheck = false;
    field.autocomplete = "off";
    words.append(field);
  }
  const submit = document.createElement("button");
  submit.append(button);
  form.append(words, " ", submit);
  return form;
}
