import { partOf } from "../widget/define.ts";

/** Enables the generator's fields if a generated batch is selected, and disables them otherwise. */
export function updateRecipeFields(host: HTMLElement): void {
  const generated = partOf<HTMLInputElement>(host, 'input[name="batch"][value="generated"]');
  partOf<HTMLFieldSetElement>(host, ".recipe").disabled = !generated.checked;
}
