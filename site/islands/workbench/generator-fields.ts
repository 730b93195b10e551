import { queryRequired } from "../widget/define.ts";

/** Enables the batch generator's fields if a generated batch is selected, and disables them otherwise. */
export function updateGeneratorFields(host: HTMLElement): void {
  const generated = queryRequired<HTMLInputElement>(host, 'input[name="batch"][value="generated"]');
  queryRequired<HTMLFieldSetElement>(host, ".recipe").disabled = !generated.checked;
}
