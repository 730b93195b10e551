/** Returns the form in which headers, titles and names are compared. */
export function normalizeLabel(text: string): string {
  return text.normalize("NFKC").trim().replaceAll(/\s+/g, " ").toLowerCase();
}
