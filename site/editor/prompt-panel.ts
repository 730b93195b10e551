import { type Extension, StateEffect, StateField } from "@codemirror/state";
import { type EditorView, type PanelConstructor, showPanel } from "@codemirror/view";

type PromptOptions = {
  readonly label: string;
  /** The field's initial value. If it is omitted, the panel only shows a message. */
  readonly value?: string;
  readonly button: string;
};

const setPanel = StateEffect.define<PanelConstructor | null>();

const panelField = StateField.define<PanelConstructor | null>({
  create: () => null,
  update: (panel, { effects }) => {
    const effect = effects.findLast((candidate) => candidate.is(setPanel));
    return effect === undefined ? panel : effect.value;
  },
  provide: (field) => showPanel.from(field),
});

/** A prompt below the editor's text. Switching files dismisses it. */
export const promptPanel: Extension = panelField;

/** Shows a prompt. Returns what the reader typed, or undefined if they closed it. */
export function showPrompt(view: EditorView, options: PromptOptions): Promise<string | undefined> {
  const { promise, resolve } = Promise.withResolvers<string | undefined>();
  const close = (answer: string | undefined): void => {
    resolve(answer);
    view.dispatch({ effects: setPanel.of(null) });
    view.focus();
  };
  view.dispatch({
    effects: setPanel.of(() => {
      const form = createForm(options);
      form.addEventListener("submit", (event) => {
        event.preventDefault();
        const field = form.querySelector("input");
        close(field === null || field.value === "" ? undefined : field.value);
      });
      form.addEventListener("keydown", (event) => {
        if (event.key === "Escape") close(undefined);
      });
      const firstControl = form.querySelector("input") ?? form.querySelector("button");
      return {
        dom: form,
        mount: () => {
          firstControl?.focus();
          if (firstControl instanceof HTMLInputElement) firstControl.select();
        },
        destroy: () => resolve(undefined),
      };
    }),
  });
  return promise;
}

function createForm({ label, value, button }: PromptOptions): HTMLFormElement {
  const form = document.createElement("form");
  form.className = "question";
  const labelElement = document.createElement(value === undefined ? "span" : "label");
  labelElement.append(`${label} `);
  if (value === undefined) labelElement.role = "alert";
  else {
    const field = document.createElement("input");
    field.value = value;
    field.spellcheck = false;
    field.autocomplete = "off";
    labelElement.append(field);
  }
  const submit = document.createElement("button");
  submit.append(button);
  form.append(labelElement, " ", submit);
  return form;
}
