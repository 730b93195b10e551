import { element } from "./elements.ts";

/** Creates a label above its control. */
export function field(text: string, control: HTMLElement): HTMLElement {
  return element("label", "field", element("span", "", text), control);
}

export function textInput(inputmode: "text" | "decimal" = "text"): HTMLInputElement {
  return element("input", { type: "text", autocomplete: "off", inputmode });
}

/** Creates a date field set to today in the reader's time zone. */
export function dateInput(): HTMLInputElement {
  const now = new Date();
  const part = (number: number) => String(number).padStart(2, "0");
  const value = `${now.getFullYear()}-${part(now.getMonth() + 1)}-${part(now.getDate())}`;
  return element("input", { type: "date", value });
}

export function checkbox(checked: boolean): HTMLInputElement {
  return element("input", { type: "checkbox", checked });
}

export type Choice = { readonly value: string; readonly text: string };

export function select(choices: readonly Choice[] = []): HTMLSelectElement {
  const made = element("select", "");
  offer(made, choices);
  return made;
}

/** Replaces the options of a list, and keeps the selection if it is still among them. */
export function offer(control: HTMLSelectElement, choices: readonly Choice[]): void {
  const { value: before } = control;
  control.replaceChildren(...choices.map(({ value, text }) => new Option(text, value)));
  if (choices.some(({ value }) => value === before)) control.value = before;
}
