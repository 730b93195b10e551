import * as z from "zod";

/**
 * The file that `yichus admit --carry` reads and writes, described for its published JSON Schema. The program itself
 * parses it losslessly in `deferred.ts`, because numbers in an input may be of any size.
 */
const operations = z.array(
  z.strictObject({
    id: z.string(),
    operation: z.string(),
    input: z.json(),
    /** The number of batches that have deferred the operation. */
    age: z.int().min(1).max(1_000_000_000),
  }),
);

export const deferredSchema = z.strictObject({
  schema: z.literal("yichus.deferred/1"),
  operations,
});

const digest = z.string().regex(/^[0-9a-f]{64}$/);

/** Version 2 ties the queue to a state. */
export const deferredV2Schema = z.strictObject({
  schema: z.literal("yichus.deferred/2"),
  /** The digest of the state after the last write (`next`), or of the state before it (`spent`). */
  state: z.union([z.strictObject({ next: digest }), z.strictObject({ spent: digest })]),
  operations,
});

/** Version 3, which the program writes, also records the admitted ids. */
export const deferredV3Schema = z.strictObject({
  schema: z.literal("yichus.deferred/3"),
  state: z.strictObject({ next: digest.optional(), spent: digest.optional() }).optional(),
  /** The number of batches that were decided with this queue. */
  batches: z.int().min(0).max(1_000_000_000),
  /** The decimal places of the amounts. The inputs in `operations` are in whole units. */
  scale: z.int().min(0),
  operations,
  /** The ids of all admitted operations, oldest first. */
  admitted: z.array(z.string()),
});
