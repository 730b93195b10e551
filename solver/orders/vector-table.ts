import { appendInt, createIntList, type IntList } from "./int-list.ts";

/**
 * Interns vectors of one width, assigning the ids 0, 1, 2 and so on in order of first use. It is an open-addressed
 * hash table over one growing array, so that millions of vectors stay cheap.
 */
export type VectorTable = {
  readonly width: number;
  readonly components: IntList;
  /**
   * The hash table. Each slot has two integers: the vector's id plus one (0 if the slot is free), and its hash. At
   * most half of the slots are in use.
   */
  slots: Int32Array;
  size: number;
};

export function createVectorTable(width: number): VectorTable {
  return { width, components: createIntList(), slots: new Int32Array(256), size: 0 };
}

/** Returns the vector's id. If the vector is new, the table stores a copy of it. */
export function internVector(table: VectorTable, vector: Int32Array): number {
  const { width, components, slots } = table;
  const mask = slots.length - 1;
  const hash = hashVector(vector, width);
  let index = (hash << 1) & mask;
  for (let entry = slots[index] ?? 0; entry !== 0; entry = slots[index] ?? 0) {
    if (slots[index + 1] === hash && isStoredAt(table, entry - 1, vector)) return entry - 1;
    index = (index + 2) & mask;
  }
  for (let component = 0; component < width; component += 1) {
    appendInt(components, vector[component] ?? 0);
  }
  table.size += 1;
  slots[index] = table.size;
  slots[index + 1] = hash;
  if (table.size * 4 > slots.length) table.slots = growSlots(slots);
  return table.size - 1;
}

export function getComponent(table: VectorTable, id: number, component: number): number {
  return table.components.values[id * table.width + component] ?? 0;
}

/** Fills `target` with the components of a vector, from component `first` on. */
export function copyComponents(
  table: VectorTable,
  id: number,
  first: number,
  target: Int32Array,
): void {
  const { values } = table.components;
  const start = id * table.width + first;
  for (let index = table.width - first - 1; index >= 0; index -= 1)
    target[index] = values[start + index] ?? 0;
}

function isStoredAt({ components, width }: VectorTable, id: number, vector: Int32Array): boolean {
  const { values } = components;
  const start = id * width;
  for (let index = 0; index < width; index += 1)
    if (values[start + index] !== vector[index]) return false;
  return true;
}

function growSlots(slots: Int32Array): Int32Array {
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

/**
 * Hashes a vector with FNV-1a, applied to 32-bit components instead of bytes. The result is mixed once more, because
 * its low bits choose the slot.
 */
function hashVector(vector: Int32Array, width: number): number {
  let hash = 0x811c9dc5 | 0;
  for (let index = 0; index < width; index += 1)
    hash = Math.imul(hash ^ (vector[index] ?? 0), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return hash ^ (hash >>> 13);
}
