/** Checks whether a media type is JSON. */
export function isJson(mediaType: string): boolean {
  return /^application\/(.+\+)?json$/.test(mediaType);
}

/** Checks whether a media type is a table of rows and columns. */
export function isTable(mediaType: string): boolean {
  return /^text\/(csv|tab-separated-values)\b/.test(mediaType);
}

export function isImage(mediaType: string): boolean {
  return mediaType.startsWith("image/");
}

/** Checks whether a media type can be shown as text. */
export function isText(mediaType: string): boolean {
  return mediaType.startsWith("text/") || isJson(mediaType) || mediaType === "application/xml";
}
