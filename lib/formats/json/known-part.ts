import * as z from "zod/v4/core";

/** Parses a document and drops fields that a newer writer added. Throws a zod error on any other mismatch. */
export function knownPart<Schema extends z.$ZodType>(
  schema: Schema,
  document: unknown,
): z.output<Schema> {
  const read = z.safeParse(schema, document);
  if (read.success) return read.data;
  const known = structuredClone(document);
  for (const issue of read.error.issues) {
    if (issue.code !== "unrecognized_keys") continue;
    const holder = issue.path.reduce<unknown>((value, key) => Object(value)[key], known);
    for (const key of issue.keys) Reflect.deleteProperty(Object(holder), key);
  }
  return z.parse(schema, known);
}
