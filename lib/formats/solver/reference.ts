import * as z from "zod/mini";
import { encodeWith } from "../json/encode-with.ts";

const typeSchema = z.strictObject({
  name: z.string(),
  /** The declaration, showing as much as the package exports. */
  declaration: z.string(),
  /** The text of the comment above it, with its line breaks. */
  about: z.string(),
});

const valueSchema = z.strictObject({
  name: z.string(),
  type: z.string(),
  /** Names of the parameters, where it is a function that names them. */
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
