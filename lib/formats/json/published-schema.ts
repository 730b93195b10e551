import * as z from "zod";

/** The schema of a document that names its format in a `schema` field. */
export type DocumentSchema = z.core.$ZodType & { readonly shape: { readonly schema: NameSchema } };

type NameSchema = z.core.$ZodLiteral<string>;

/** Indexes schemas by the value of their `schema` field. */
export function indexSchemasByName(
  schemas: readonly DocumentSchema[],
): ReadonlyMap<string, z.core.$ZodType> {
  return new Map(
    schemas.map((schema) => [[...schema.shape.schema._zod.def.values].join(), schema]),
  );
}

/** Returns the path at which the site publishes a schema: `evenly.book/1` is at `schemas/evenly.book-1.json`. */
export function getSchemaPath(name: string): string {
  return `schemas/${name.replace("/", "-")}.json`;
}

/**
 * Returns the JSON Schema (draft 2020-12) of each document's stored form, as text, keyed by its published path.
 * Constraints that JSON Schema cannot express (that a date exists, that a sum agrees) are omitted, so it accepts at
 * least every document that the Zod schema accepts.
 */
export function renderJsonSchemas(
  documents: ReadonlyMap<string, z.core.$ZodType>,
): ReadonlyMap<string, string> {
  return new Map(
    [...documents].map(([name, schema]) => {
      const { $schema, ...rest } = z.toJSONSchema(schema, { io: "input" });
      const text = JSON.stringify({ $schema, title: name, ...rest }, null, 2);
      return [getSchemaPath(name), `${text}\n`];
    }),
  );
}
