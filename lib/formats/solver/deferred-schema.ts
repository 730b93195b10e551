import * as z from "zod";
import { operationInputSchema } from "./solver-values.ts";

/**
 * The queue of deferred operations that `yichus admit --carry` reads and writes. These schemas exist to generate the
 * published JSON Schema. The program itself parses the file in `deferred.ts`, without losing precision, because the
 * numbers in an input may be of any size.
 */
const operationsSchema = z.array(
  z.strictObject({
    id: z.string(),
    operation: z.string(),
    input: operationInputSchema,
    /** The number of batches that have deferred the operation. */
    age: z.int().min(1).max(1_000_000_000),
  }),
);

export const deferredSchema = z.strictObject({
  schema: z.literal("yichus.deferred/1"),
  operations: operationsSchema,
});

const digestSchema = z.string().regex(/^[0-9a-f]{64}$/);

/** Version 2 also records which account state the queue belongs to. */
export const deferredV2Schema = z.strictObject({
  schema: z.literal("yichus.deferred/2"),
  /** The digest of the state after the last write (`next`), or of the outdated state before that write (`spent`). */
  state: z.union([z.strictObject({ next: digestSchema }), z.strictObject({ spent: digestSchema })]),
  operations: operationsSchema,
});

/** Version 3, which the program writes, also records the admitted ids. */
export const deferredV3Schema = z.strictObject({
  schema: z.literal("yichus.deferred/3"),
  state: z
    .strictObject({ next: digestSchema.optional(), spent: digestSchema.optional() })
    .optional(),
  /** The number of batches that were decided with this queue. */
  batches: z.int().min(0).max(1_000_000_000),
  /** The number of decimal places in the amounts. The inputs in `operations` are integers, scaled by this many places. */
  scale: z.int().min(0),
  operations: operationsSchema,
  /** The ids of all admitted operations, oldest first. */
  admitted: z.array(z.string()),
});
