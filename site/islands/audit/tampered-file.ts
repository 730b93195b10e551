/** A published file with the changes that the reader made on this page. */
export type TamperedFile = { readonly name: string; readonly text: string };

/** Returns the text in `<forge-file>` if the reader has changed it. */
export function getTamperedFile(): TamperedFile | undefined {
  const host = document.querySelector<HTMLElement>("forge-file");
  const field = host?.querySelector("textarea");
  const name = host?.dataset["name"];
  if (!field || name === undefined || field.value === field.defaultValue) return undefined;
  return { name, text: field.value };
}
