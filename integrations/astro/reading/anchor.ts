import { escapePointerToken } from "@receipts/formats/json/json-pointer.ts";

/**
 * Builds the element id for a location on a run's page, from a file name and the keys of a JSON pointer. Table
 * headings may contain spaces, which are not allowed in an id, so they are replaced.
 */
export function buildAnchor(file: string, ...keys: readonly (string | number)[]): string {
  const segments = keys.map((key) => `/${escapePointerToken(String(key))}`);
  return toAnchorId(`${file}${segments.join("")}`);
}

/** Converts a location that already includes its JSON pointer to an element id. */
export function toAnchorId(location: string): string {
  return location.replaceAll(/\s/g, "_");
}
