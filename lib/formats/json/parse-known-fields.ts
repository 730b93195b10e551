import * as z from "zod/v4/core";

/** Parses a document and drops fields that a newer writer added. Throws a zod error on any other mismatch. */
export function parseKnownFields<Schema extends z.$ZodType>(
  schema: Schema,
  document: unknown,
): z.output<Schema> {
  const parsed = z.safeParse(schema, document);
  if (parsed.success) return parsed.data;
  const prunedDocument = structuredClone(document);
  for (const issue of parsed.error.issues) {
    if (issue.code !== "unrecognized_keys") continue;
    const parent = issue.path.reduce<unknown>((value, key) => Object(value)[key], prunedDocument);
    for (const key of issue.keys) Reflect.deleteProperty(Object(parent), key);
  }
  return z.parse(schema, prunedDocument);
}
