/**
 * Returns the id of a place on a run's page: a file's name with a JSON pointer after it. An id has no spaces,
 * which headings of tables do have.
 */
export function anchorOf(file: string, ...keys: readonly (string | number)[]): string {
  const steps = keys.map((key) => `/${String(key).replaceAll("~", "~0").replaceAll("/", "~1")}`);
  return anchorAt(`${file}${steps.join("")}`);
}

/** Returns the id of a place that is written with its pointer. */
export function anchorAt(place: string): string {
  return place.replaceAll(/\s/g, "_");
}
