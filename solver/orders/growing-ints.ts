/** A list of 32-bit integers that grows at its end; a plain array of millions costs several times as much. */
export type GrowingInts = { values: Int32Array; size: number };

export function growingInts(): GrowingInts {
  return { values: new Int32Array(256), size: 0 };
}

export function append(list: GrowingInts, value: number): void {
  if (list.size === list.values.length) grow(list);
  list.values[list.size] = value;
  list.size += 1;
}

/** Returns a view of the integers appended so far. */
export function appended({ values, size }: GrowingInts): Int32Array {
  return values.subarray(0, size);
}

function grow(list: GrowingInts): void {
  const larger = new Int32Array(list.size * 2);
  larger.set(list.values);
  list.values = larger;
}
