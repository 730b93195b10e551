import * as z from "zod/mini";
import { encodeWith } from "../json/encode-with.ts";

const typeSchema = z.strictObject({
  name: z.string(),
  /** The type's declaration. Parts that the package does not export are omitted. */
  declaration: z.string(),
  /** The doc comment above the declaration, with its line breaks. */
  about: z.string(),
});

const valueSchema = z.strictObject({
  name: z.string(),
  type: z.string(),
  /** The parameter names, if the value is a function with named parameters. */
  parameters: z.array(z.string()),
  about: z.string(),
});

/** The output of `yichus doc`: the exports of each package, in source order. */
export const referenceSchema = z.strictObject({
  schema: z.literal("yichus.reference/1"),
  packages: z.array(
    z.strictObject({
      package: z.string(),
      about: z.string(),
      types: z.array(typeSchema),
      values: z.array(valueSchema),
    }),
  ),
});

export type PackageReference = z.output<typeof referenceSchema>["packages"][number];

export function encodeReference(reference: z.output<typeof referenceSchema>): string {
  return encodeWith(referenceSchema, reference);
}
