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
  const pad = (number: number) => String(number).padStart(2, "0");
  const value = `${now.getFullYear()}-${pad(now.getMonth() + 1)}-${pad(now.getDate())}`;
  return element("input", { type: "date", value });
}

export function checkbox(checked: boolean): HTMLInputElement {
  return element("input", { type: "checkbox", checked });
}

export type SelectOption = { readonly value: string; readonly text: string };

export function select(choices: readonly SelectOption[] = []): HTMLSelectElement {
  const control = element("select", "");
  setOptions(control, choices);
  return control;
}

/** Replaces the options of a select, and keeps the selection if it is still among them. */
export function setOptions(control: HTMLSelectElement, choices: readonly SelectOption[]): void {
  const { value: previousValue } = control;
  control.replaceChildren(...choices.map(({ value, text }) => new Option(text, value)));
  if (choices.some(({ value }) => value === previousValue)) control.value = previousValue;
}
