// yichus and evenly store an amount as an integer, such as 2550 for 25.50. Their schemas mark those fields, so that a
// page cannot show one without its decimals.

/**
 * `input` is an operation's input, in which any integer may be an amount. `holds` gives the schema of a value that is
 * validated only as JSON.
 */
export type AmountMark = "amount" | "input" | { readonly holds: object };

export const amountMarks = new WeakMap<object, AmountMark>();

/** Marks a schema, and returns it. */
export function markAmounts<Schema extends object>(schema: Schema, mark: AmountMark): Schema {
  amountMarks.set(schema, mark);
  return schema;
}
