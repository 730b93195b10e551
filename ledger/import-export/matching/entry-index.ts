import type { StoredEntry } from "./stored-entries.ts";

// Indexes in which a lookup does not get slower as more entries share a key, or as more of them are matched.

/** Entries in order of preference. Those before `next` are already matched. */
type EntryQueue = { readonly entries: StoredEntry[]; next: number };

/** Returns whether an entry is still without a row. Once it returns false for an entry, it must always do so. */
type IsUnmatched = (stored: StoredEntry) => boolean;

/** Creates an index that finds the first unmatched entry that was added under a key. */
export function createEntryIndex(isUnmatched: IsUnmatched) {
  const queues = new Map<string, EntryQueue>();
  return {
    add: (key: string, stored: StoredEntry): void => {
      const queue = queues.get(key);
      if (queue === undefined) queues.set(key, { entries: [stored], next: 0 });
      else queue.entries.push(stored);
    },
    findFirst: (key: string): StoredEntry | undefined => {
      const queue = queues.get(key);
      if (queue === undefined) return undefined;
      for (; queue.next < queue.entries.length; queue.next += 1) {
        const stored = queue.entries[queue.next];
        if (stored !== undefined && isUnmatched(stored)) return stored;
      }
      return undefined;
    },
  };
}

/** An entry under one of its keys. `day` counts days since the Unix epoch. */
export type DatedEntry = {
  readonly key: string;
  readonly day: number;
  readonly stored: StoredEntry;
};

/** An entry, and the number of days between it and a row. */
export type NearbyEntry = { readonly stored: StoredEntry; readonly days: number };

/** Returns a function that finds a key's nearest unmatched entries: the last before a day, and the first from it on. */
export function createNearestLookup(
  entries: readonly DatedEntry[],
  isUnmatched: IsUnmatched,
): (key: string, day: number) => readonly NearbyEntry[] {
  const index = createEntryIndex(isUnmatched);
  const daysByKey = new Map<string, number[]>();
  for (const { key, day, stored } of entries.toSorted((one, other) => one.day - other.day)) {
    index.add(`${day} ${key}`, stored);
    const days = daysByKey.get(key) ?? [];
    if (days.at(-1) !== day) days.push(day);
    daysByKey.set(key, days);
  }
  return (key, day) => {
    const days = daysByKey.get(key);
    if (days === undefined) return [];
    return [-1, 0].flatMap((offset) => {
      for (;;) {
        const position = countEarlierDays(days, day) + offset;
        const nearestDay = days[position];
        if (nearestDay === undefined) return [];
        const stored = index.findFirst(`${nearestDay} ${key}`);
        if (stored !== undefined) return [{ stored, days: Math.abs(nearestDay - day) }];
        days.splice(position, 1);
      }
    });
  };
}

function countEarlierDays(sortedDays: readonly number[], day: number): number {
  let [low, high] = [0, sortedDays.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sortedDays[middle] ?? day) < day) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The number of leading characters by which `createSubstringFinder` indexes its texts. */
const prefixLength = 3;

/** Returns a function that lists which of the texts occur in a given text, without trying each of them. */
export function createSubstringFinder(
  texts: ReadonlySet<string>,
): (text: string) => readonly string[] {
  const lengthsByPrefix = new Map<string, Set<number>>();
  const shortLengths = new Set<number>();
  for (const text of texts) {
    const prefix = text.slice(0, prefixLength);
    if (text.length < prefixLength) shortLengths.add(text.length);
    else lengthsByPrefix.set(prefix, (lengthsByPrefix.get(prefix) ?? new Set()).add(text.length));
  }
  const results = new Map<string, readonly string[]>();
  const find = (text: string) => {
    const found = new Set<string>();
    for (let start = 0; start <= text.length; start += 1) {
      const lengths = lengthsByPrefix.get(text.slice(start, start + prefixLength)) ?? [];
      for (const length of [...shortLengths, ...lengths]) {
        const part = text.slice(start, start + length);
        if (texts.has(part)) found.add(part);
      }
    }
    return [...found];
  };
  return (text) => {
    const found = results.get(text) ?? find(text);
    results.set(text, found);
    return found;
  };
}
