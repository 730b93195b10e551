import { escapePointerToken } from "@receipts/formats/json/json-pointer.ts";

/**
 * Builds the id of a location on a run's page: a file name followed by a JSON pointer. Table headings may contain
 * spaces, which an id must not, so they are replaced.
 */
export function buildAnchor(file: string, ...keys: readonly (string | number)[]): string {
  const segments = keys.map((key) => `/${escapePointerToken(String(key))}`);
  return toAnchorId(`${file}${segments.join("")}`);
}

/** Converts a location that already includes its JSON pointer to an element id. */
export function toAnchorId(location: string): string {
  return location.replaceAll(/\s/g, "_");
}
