import { type EditDistanceOptions, editDistance } from "@receipts/formats/text/edit-distance.ts";

/** Returns the entry of `names` that is closest to a misspelled word, or undefined if none is close enough. */
export function findClosestName(
  word: string,
  names: readonly string[],
  options?: EditDistanceOptions,
): string | undefined {
  const [closest] = names
    .map((name) => ({ name, distance: editDistance(word, name, options) }))
    .filter(({ name, distance }) => distance <= Math.max(1, name.length / 3))
    .sort((one, other) => one.distance - other.distance);
  return closest?.name;
}
