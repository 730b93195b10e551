/** Checks whether a media type is JSON. */
export function isJson(mediaType: string): boolean {
  return /^application\/(.+\+)?json$/.test(mediaType);
}

/** Checks whether a media type is a table of rows and columns. */
export function isTable(mediaType: string): boolean {
  return /^text\/(csv|tab-separated-values)\b/.test(mediaType);
}

export function isPicture(mediaType: string): boolean {
  return mediaType.startsWith("image/");
}

/** Checks whether a media type can be shown as text. */
export function isText(mediaType: string): boolean {
  return mediaType.startsWith("text/") || isJson(mediaType) || mediaType === "application/xml";
}

/**
 * Returns a media type filter for choosing a figure's output when the page names none. It accepts a table if the page
 * selects a row, otherwise JSON if the run writes any, otherwise any text.
 */
export function getFigureMediaFilter(
  outputs: readonly { readonly mediaType: string }[],
  selectsRow: boolean,
): (mediaType: string) => boolean {
  if (selectsRow) return isTable;
  return outputs.some(({ mediaType }) => isJson(mediaType)) ? isJson : isText;
}
