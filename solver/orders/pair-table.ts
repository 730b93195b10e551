/**
 * Returns a function that numbers pairs of 32-bit integers: 0, 1, 2 in the order of their first use. Unlike a
 * `vectorTable`, it keeps each pair in its slot, so a lookup reads one place in memory.
 */
export function pairTable(): (left: number, right: number) => number {
  // A slot holds left, right and one more than their number, or 0 if free. At most half are in use.
  let slots: Int32Array = new Int32Array(4 * 64);
  let size = 0;
  return (left, right) => {
    const at = slotOf(slots, left, right);
    const entry = slots[at + 2] ?? 0;
    if (entry !== 0) return entry - 1;
    size += 1;
    slots[at] = left;
    slots[at + 1] = right;
    slots[at + 2] = size;
    if (size * 8 > slots.length) slots = doubled(slots);
    return size - 1;
  };
}

/** Returns the offset of the pair's slot, or of the free slot where it belongs. */
function slotOf(slots: Int32Array, left: number, right: number): number {
  const mask = slots.length - 1;
  const hash = Math.imul(Math.imul(left, 0x9e3779b1) ^ right, 0x2c1b3c6d);
  let at = ((hash ^ (hash >>> 15)) << 2) & mask;
  while (slots[at + 2] !== 0 && (slots[at] !== left || slots[at + 1] !== right)) {
    at = (at + 4) & mask;
  }
  return at;
}

function doubled(slots: Int32Array): Int32Array {
  const larger = new Int32Array(slots.length * 2);
  for (let from = 0; from < slots.length; from += 4) {
    if (slots[from + 2] === 0) continue;
    const to = slotOf(larger, slots[from] ?? 0, slots[from + 1] ?? 0);
    for (let part = 0; part < 3; part += 1) larger[to + part] = slots[from + part] ?? 0;
  }
  return larger;
}
