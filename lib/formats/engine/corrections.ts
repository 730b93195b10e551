import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";

const valueSchema = z.strictObject({
  /** The name of the output, such as `stdout.txt`. */
  output: z.string(),
  /** The JSON pointer of a value. A line has none. */
  pointer: z.string().optional(),
  /** Distinguishes the value from others with the same text. A page does not quote it once its surroundings have changed. */
  context: z.string(),
  before: z.string(),
  after: z.string(),
});

const correctionSchema = z.strictObject({
  /** The day on which the author declared the correction. */
  date: z.iso.date(),
  /** Plain text, or a text for each language code, such as `en`. */
  reason: z.union([
    z.string().min(1),
    z
      .record(z.string(), z.string().min(1))
      .refine((reasons) => Object.keys(reasons).length > 0, "a reason in at least one language"),
  ]),
  /** The commit that last changed the corrected result. */
  commit: z.string(),
  /** The changed outputs. `hasOtherChanges` is set if the values are not the whole change. */
  outputs: z.array(z.strictObject({ name: z.string(), hasOtherChanges: z.boolean() })),
  /** If `values` has fewer entries than this, some were deleted. */
  valueCount: z.int().min(0),
  /** The lines and JSON values that differ only in their numbers. You can delete any of them. */
  values: z.array(valueSchema).default([]),
});

/** The corrections that an author has declared for one run, oldest first. They are in `accepted/ID/.corrections.json`. */
export const correctionsSchema = z.strictObject({
  schema: z.literal("receipts.corrections/1"),
  corrections: z.array(correctionSchema),
});

export type Correction = z.infer<typeof correctionSchema>;
export type CorrectedValue = z.infer<typeof valueSchema>;

export function encodeCorrections(corrections: readonly Correction[]): string {
  return encodeWith(correctionsSchema, {
    schema: "receipts.corrections/1",
    corrections: [...corrections],
  });
}
