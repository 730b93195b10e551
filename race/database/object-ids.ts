/** The first oid of an object that initdb did not create. */
export const firstUserOid = 16384;

/** Returns the key that identifies a column by its table's oid and its attribute number. */
export function toColumnKey(table: number, columnNumber: number): string {
  return `${table} ${columnNumber}`;
}

/** Returns the key of each column of a table. */
export function getColumnKeys(table: {
  oid: number;
  numbers: readonly number[];
}): readonly string[] {
  return table.numbers.map((number) => toColumnKey(table.oid, number));
}
