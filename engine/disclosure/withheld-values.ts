// A page can sort or filter the rows of a withheld table, and reorder its columns. The values of a row, or those of a
// column, then still stand together. So this looks for neighbors on the page that are close in the withheld file too.

/** The distinctive values of a withheld file, in its order. */
export type WithheldValues = { readonly name: string; readonly values: readonly string[] };

/** `reach` is the largest distance at which two of a file's values are close. */
type Source = { readonly name: string; readonly reach: number };

type Place = { readonly source: Source; readonly position: number; readonly value: string };

/** `closeSteps` has the numbers of the steps from one value to the next that stayed close. */
type Progress = {
  readonly place: Place;
  readonly step: number;
  readonly closeSteps: number[];
  readonly pairs: Set<string>;
};

/** A shorter word, such as a year, occurs by chance. */
const valueBytesMin = 5;

/** A match needs `closeStepsMin` of `windowSteps` consecutive steps. In sorted rows of two values, every other step is close. */
const windowSteps = 20;
const closeStepsMin = 8;

/** Returns the long words that occur once in `words`, and so belong to one row. */
export function listDistinctiveValues(words: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  return words.filter((word) => counts.get(word) === 1 && Buffer.byteLength(word) >= valueBytesMin);
}

/** Returns a function that names a withheld file whose values stand together in some words. */
export function createValueFinder(
  files: readonly WithheldValues[],
): (words: Iterable<string>) => string | undefined {
  const places = new Map<string, Place[]>();
  for (const { name, values } of files) {
    // The more values a file has, the wider its rows can be, and the less likely two values are close by chance.
    const source = { name, reach: Math.sqrt(values.length) / 2 };
    for (const [position, value] of values.entries()) {
      const known = places.get(value) ?? [];
      known.push({ source, position, value });
      places.set(value, known);
    }
  }
  return (words) => {
    if (places.size === 0) return undefined;
    const progress = new Map<Source, Progress>();
    for (const word of words) {
      for (const place of places.get(word) ?? []) {
        const next = advance(progress.get(place.source), place);
        const start = next.closeSteps.at(-closeStepsMin);
        if (start !== undefined && next.step - start < windowSteps) return place.source.name;
        progress.set(place.source, next);
      }
    }
    return undefined;
  };
}

function advance(previous: Progress | undefined, place: Place): Progress {
  if (previous === undefined) return { place, step: 0, closeSteps: [], pairs: new Set() };
  if (place === previous.place) return previous;
  const { closeSteps, pairs } = previous;
  const step = previous.step + 1;
  // A page that repeats one row gives no more evidence than that row.
  const pair = [place.value, previous.place.value].sort().join();
  if (areClose(place, previous.place) && !pairs.has(pair)) {
    pairs.add(pair);
    closeSteps.push(step);
  }
  return { place, step, closeSteps, pairs };
}

function areClose(one: Place, other: Place): boolean {
  const { reach } = one.source;
  // Serial ids are close in any ascending list of integers, such as a table of code points.
  const areSerial =
    /^\d+$/.test(one.value + other.value) &&
    Math.abs(Number(one.value) - Number(other.value)) <= reach;
  return Math.abs(one.position - other.position) <= reach && !areSerial;
}
