import * as z from "zod/mini";
import { countSchema, integerSchema } from "./solver-values.ts";

// The outcome of running the admitted operations through the real handlers.

const driftFields = {
  /** The operations that had run before, in that order. */
  after: z.array(z.string()),
  /** One-based; 0 is the state before the first operation. */
  step: countSchema,
  id: z.nullable(z.string()),
  operation: z.nullable(z.string()),
  key: z.string(),
  /** `expected` is `null` if the key should not exist, and `got` if it does not. */
  expected: z.nullable(integerSchema),
  got: z.nullable(integerSchema),
  /** The source position of the step's last write, or of the handler if it wrote nothing. */
  position: z.nullable(
    z.strictObject({
      path: z.string(),
      line: z.int().check(z.positive()),
      column: z.int().check(z.positive()),
    }),
  ),
};

const driftOrders = ["start", "witness", "reverse", "debits first", "subset"] as const;

const driftSchema = z.strictObject({ order: z.enum(driftOrders), ...driftFields });

const replayFields = {
  status: z.enum(["verified", "drift", "not run"]),
  /** The number of complete orders of the admitted operations that were replayed, and their total steps. */
  orders: countSchema,
  steps: countSchema,
  /** Small groups of operations that share keys, run through the handlers from each of their subsets. */
  subsets: z.strictObject({ groups: countSchema, of: countSchema, steps: countSchema }),
};

export const replaySchema = z.strictObject({ ...replayFields, drift: z.nullable(driftSchema) });

export const replayV2Schema = z.strictObject({
  ...replayFields,
  /** `refused`: an operation that the spec rejects was run on the initial state, and changed something. */
  drift: z.nullable(z.strictObject({ order: z.enum([...driftOrders, "refused"]), ...driftFields })),
});
