import { append, type GrowingInts, growingInts } from "./growing-ints.ts";

/**
 * Numbers vectors of one width: 0, 1, 2 in the order of their first use. It is an open-addressed hash table
 * over one growing array, so that millions of vectors stay cheap.
 */
export type VectorTable = {
  readonly width: number;
  readonly components: GrowingInts;
  /** A slot holds one more than a vector's number, or 0 if free, then its hash. At most half are in use. */
  slots: Int32Array;
  size: number;
};

export function vectorTable(width: number): VectorTable {
  return { width, components: growingInts(), slots: new Int32Array(256), size: 0 };
}

/** Returns the vector's number. The table copies a vector that is new. */
export function numberOfVector(table: VectorTable, vector: Int32Array): number {
  const { width, components, slots } = table;
  const mask = slots.length - 1;
  const hash = hashOf(vector, width);
  let at = (hash << 1) & mask;
  for (let entry = slots[at] ?? 0; entry !== 0; entry = slots[at] ?? 0) {
    if (slots[at + 1] === hash && holds(table, entry - 1, vector)) return entry - 1;
    at = (at + 2) & mask;
  }
  for (let component = 0; component < width; component += 1) {
    append(components, vector[component] ?? 0);
  }
  table.size += 1;
  slots[at] = table.size;
  slots[at + 1] = hash;
  if (table.size * 4 > slots.length) table.slots = doubled(slots);
  return table.size - 1;
}

export function componentOf(table: VectorTable, number: number, component: number): number {
  return table.components.values[number * table.width + component] ?? 0;
}

/** Fills `target` with the components of a vector, from component `first` on. */
export function copyComponents(
  table: VectorTable,
  number: number,
  first: number,
  target: Int32Array,
): void {
  const { values } = table.components;
  const start = number * table.width + first;
  for (let at = table.width - first - 1; at >= 0; at -= 1) target[at] = values[start + at] ?? 0;
}

function holds({ components, width }: VectorTable, number: number, vector: Int32Array): boolean {
  const { values } = components;
  const start = number * width;
  for (let at = 0; at < width; at += 1) if (values[start + at] !== vector[at]) return false;
  return true;
}

function doubled(slots: Int32Array): Int32Array {
  const larger = new Int32Array(slots.length * 2);
  const mask = larger.length - 1;
  for (let from = 0; from < slots.length; from += 2) {
    if (slots[from] === 0) continue;
    const hash = slots[from + 1] ?? 0;
    let to = (hash << 1) & mask;
    while (larger[to] !== 0) to = (to + 2) & mask;
    larger[to] = slots[from] ?? 0;
    larger[to + 1] = hash;
  }
  return larger;
}

/** Returns FNV-1a over whole components, mixed once more since the low bits choose the slot. */
function hashOf(vector: Int32Array, width: number): number {
  let hash = 0x811c9dc5 | 0;
  for (let at = 0; at < width; at += 1) hash = Math.imul(hash ^ (vector[at] ?? 0), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return hash ^ (hash >>> 13);
}
