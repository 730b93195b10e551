/** A growable list of 32-bit integers. With millions of entries, a plain array would cost several times as much. */
export type IntList = { values: Int32Array; size: number };

export function createIntList(): IntList {
  return { values: new Int32Array(256), size: 0 };
}

export function appendInt(list: IntList, value: number): void {
  if (list.size === list.values.length) grow(list);
  list.values[list.size] = value;
  list.size += 1;
}

/** Returns a view of the integers appended so far. */
export function toInt32Array({ values, size }: IntList): Int32Array {
  return values.subarray(0, size);
}

function grow(list: IntList): void {
  const larger = new Int32Array(list.size * 2);
  larger.set(list.values);
  list.values = larger;
}
