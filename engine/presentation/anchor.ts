import { escapePointerToken, splitPointer } from "@receipts/formats/json/json-pointer.ts";
import { isJson, isTable } from "./media.ts";
import { hasTablePreview, previewBytesMax, previewRowsMax } from "./preview.ts";
import { getBaseName, type LoadedOutput } from "./results.ts";

/**
 * Builds the element id for a location on a run's page, from a file name and the keys of a JSON pointer. Table
 * headings may contain spaces, which are not allowed in an id, so they are replaced.
 */
export function buildAnchor(file: string, ...keys: readonly (string | number)[]): string {
  const segments = keys.map((key) => `/${escapePointerToken(String(key))}`);
  return `${file}${segments.join("")}`.replaceAll(/\s/g, "_");
}

/** Returns the id of an output's heading. */
export function getOutputAnchor(name: string): string {
  return buildAnchor(`output-${name}`);
}

/** Returns the id of a value, or that of its output's heading if the run's page has no element for the value. */
export function getValueAnchor({ name, bytes, mediaType }: LoadedOutput, pointer: string): string {
  const keys = splitPointer(pointer);
  if (isJson(mediaType) && bytes.length <= previewBytesMax) return buildAnchor(name, ...keys);
  const isShownCell =
    isTable(mediaType) && Number(keys[0]) < previewRowsMax && hasTablePreview({ name, bytes });
  return isShownCell ? buildAnchor(name, ...keys.map((key) => key.trim())) : getOutputAnchor(name);
}

/** Returns the id of each input by its path: the base name, or a longer id if that is ambiguous or `taken`. */
export function getInputAnchors(
  paths: readonly string[],
  taken: readonly string[],
): ReadonlyMap<string, string> {
  return new Map(
    [...Map.groupBy(paths, getBaseName)].flatMap(([baseName, group]) =>
      group.map((path) => {
        const name = group.length === 1 ? baseName : path;
        return [path, buildAnchor(taken.includes(name) ? `input-${path}` : name)] as const;
      }),
    ),
  );
}
