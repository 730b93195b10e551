/** Tells whether a product is JSON. */
export function isJson(mediaType: string): boolean {
  return /^application\/(.+\+)?json$/.test(mediaType);
}

/** Tells whether a product is a table of rows and columns. */
export function isTable(mediaType: string): boolean {
  return /^text\/(csv|tab-separated-values)\b/.test(mediaType);
}

export function isPicture(mediaType: string): boolean {
  return mediaType.startsWith("image/");
}

/** Tells whether a product can be shown as text. */
export function isText(mediaType: string): boolean {
  return mediaType.startsWith("text/") || isJson(mediaType) || mediaType === "application/xml";
}

/**
 * Returns which of a run's products a figure is read from when its page names none: a table where it asks for a
 * row, else the JSON where there is some.
 */
export function figureFile(
  products: readonly { readonly mediaType: string }[],
  asksForRow: boolean,
): (mediaType: string) => boolean {
  if (asksForRow) return isTable;
  return products.some(({ mediaType }) => isJson(mediaType)) ? isJson : isText;
}
