export type Rows<Value = string | null> = readonly (readonly Value[])[];

/** Returns the rows that a turn removed from a table and those that it added. */
export function changesOf<Value>(
  before: Rows<Value> = [],
  after: Rows<Value> = [],
): { readonly removed: Rows<Value>; readonly added: Rows<Value> } {
  return { removed: without(before, after), added: without(after, before) };
}

/** Returns `rows` minus `others`, as multisets. */
export function without<Value>(rows: Rows<Value>, others: Rows<Value>): Rows<Value> {
  const left = new Map<string, number>();
  for (const row of others) {
    const text = JSON.stringify(row);
    left.set(text, (left.get(text) ?? 0) + 1);
  }
  return rows.filter((row) => {
    const text = JSON.stringify(row);
    const count = left.get(text) ?? 0;
    left.set(text, count - 1);
    return count <= 0;
  });
}
