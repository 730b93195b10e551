/** A published file as the reader has changed it on this page. */
export type ForgedFile = { readonly name: string; readonly text: string };

/** Returns the text in `<forge-file>` if the reader has changed it. */
export function forgedFile(): ForgedFile | undefined {
  const host = document.querySelector<HTMLElement>("forge-file");
  const field = host?.querySelector("textarea");
  const name = host?.dataset["name"];
  if (!field || name === undefined || field.value === field.defaultValue) return undefined;
  return { name, text: field.value };
}
