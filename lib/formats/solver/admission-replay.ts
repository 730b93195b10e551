import * as z from "zod/mini";
import { amountSchema, countSchema } from "./solver-values.ts";

// The schema of a replay, which runs the admitted operations through the real handlers. Drift is a difference between
// a handler's actual effect and the effect that the spec declares.

const driftFields = {
  /** The operations that ran before the drift occurred, in execution order. */
  after: z.array(z.string()),
  /** The one-based step at which the drift occurred. Step 0 is the state before the first operation. */
  step: countSchema,
  id: z.nullable(z.string()),
  operation: z.nullable(z.string()),
  key: z.string(),
  /**
   * The expected value, which is `null` if the key should not exist. `got` is the actual value, which is `null` if the
   * key does not exist.
   */
  expected: z.nullable(amountSchema),
  got: z.nullable(amountSchema),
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
  /**
   * Counts for the subset replay, in which each small group of operations that share keys is run through the handlers
   * starting from every subset of the group. `groups` of the `of` groups were replayed this way.
   */
  subsets: z.strictObject({ groups: countSchema, of: countSchema, steps: countSchema }),
};

export const replaySchema = z.strictObject({ ...replayFields, drift: z.nullable(driftSchema) });

export const replayV2Schema = z.strictObject({
  ...replayFields,
  /** The order `refused` means that an operation which the spec rejects was run on the initial state and changed it. */
  drift: z.nullable(z.strictObject({ order: z.enum([...driftOrders, "refused"]), ...driftFields })),
});
