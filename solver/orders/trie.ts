import { appendInt, createIntList, type IntList } from "./int-list.ts";

/**
 * Maps sequences of 32-bit integers to 32-bit integers. A node stores its first child inline, and only further
 * children go into a hash table, so a path without branches is contiguous in memory.
 */
export type Trie = {
  /** A node is the offset of three integers: its entry, its first child or 0, and that child's label. */
  readonly nodes: IntList;
  /**
   * The hash table. Each slot has four integers and holds a parent, a label and their child; the child is 0 in a free
   * slot. At most half of the slots are in use.
   */
  slots: Int32Array;
  usedSlots: number;
};

export const trieRoot = 0;

/** The entry of a new node. */
export const unsetEntry = -1;

export function createTrie(): Trie {
  const trie = { nodes: createIntList(), slots: new Int32Array(256), usedSlots: 0 };
  addNode(trie);
  return trie;
}

/** Returns the child with this label, and adds it if it is new. */
export function getOrAddChild(trie: Trie, parent: number, label: number): number {
  const { values } = trie.nodes;
  const first = values[parent + 1] ?? 0;
  if (first !== 0)
    return values[parent + 2] === label ? first : getOrAddHashedChild(trie, parent, label);
  values[parent + 1] = trie.nodes.size;
  values[parent + 2] = label;
  return addNode(trie);
}

export function getEntry({ nodes }: Trie, node: number): number {
  return nodes.values[node] ?? unsetEntry;
}

export function setEntry({ nodes }: Trie, node: number, entry: number): void {
  nodes.values[node] = entry;
}

function addNode({ nodes }: Trie): number {
  appendInt(nodes, unsetEntry);
  appendInt(nodes, 0);
  appendInt(nodes, 0);
  return nodes.size - 3;
}

function getOrAddHashedChild(trie: Trie, parent: number, label: number): number {
  const { slots } = trie;
  const offset = findSlot(slots, parent, label);
  const existing = slots[offset + 2] ?? 0;
  if (existing !== 0) return existing;
  slots[offset] = parent;
  slots[offset + 1] = label;
  slots[offset + 2] = trie.nodes.size;
  trie.usedSlots += 1;
  if (trie.usedSlots * 8 > slots.length) trie.slots = growSlots(slots);
  return addNode(trie);
}

/** Returns the offset of a child's slot, or of the free slot where it belongs. */
function findSlot(slots: Int32Array, parent: number, label: number): number {
  const mask = slots.length - 1;
  const hash = Math.imul(Math.imul(parent, 0x9e3779b1) ^ label, 0x2c1b3c6d);
  let offset = ((hash ^ (hash >>> 15)) << 2) & mask;
  while (slots[offset + 2] !== 0 && (slots[offset] !== parent || slots[offset + 1] !== label)) {
    offset = (offset + 4) & mask;
  }
  return offset;
}

function growSlots(slots: Int32Array): Int32Array {
  const larger = new Int32Array(slots.length * 2);
  for (let from = 0; from < slots.length; from += 4) {
    if (slots[from + 2] === 0) continue;
    const to = findSlot(larger, slots[from] ?? 0, slots[from + 1] ?? 0);
    for (let part = 0; part < 3; part += 1) larger[to + part] = slots[from + part] ?? 0;
  }
  return larger;
}
