/** Returns the integer at an index, or 0 past the end. */
export function getInt(numbers: Int32Array, index: number): number {
  return numbers[index] ?? 0;
}
