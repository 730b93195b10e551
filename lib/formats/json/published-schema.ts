import * as z from "zod";

/** A document that names its schema in a field of that name. */
export type DocumentSchema = z.core.$ZodType & { readonly shape: { readonly schema: NameSchema } };

type NameSchema = z.core.$ZodLiteral<string>;

/** Returns schemas by the name that their documents give. */
export function byName(schemas: readonly DocumentSchema[]): ReadonlyMap<string, z.core.$ZodType> {
  return new Map(
    schemas.map((schema) => [[...schema.shape.schema._zod.def.values].join(), schema]),
  );
}

/** Where the site has the schema of a name: `evenly.book/1` is at `schemas/evenly.book-1.json`. */
export function schemaPath(name: string): string {
  return `schemas/${name.replace("/", "-")}.json`;
}

/**
 * Returns the JSON Schema (draft 2020-12) of each document as it lies on a disk, as text, by the path it is
 * published at. What such a schema cannot say (that a date exists, that a sum agrees) is left out, so
 * it admits at least every document that ours admits.
 */
export function schemaTexts(
  documents: ReadonlyMap<string, z.core.$ZodType>,
): ReadonlyMap<string, string> {
  return new Map(
    [...documents].map(([name, schema]) => {
      const { $schema, ...rest } = z.toJSONSchema(schema, { io: "input" });
      const text = JSON.stringify({ $schema, title: name, ...rest }, null, 2);
      return [schemaPath(name), `${text}\n`];
    }),
  );
}
