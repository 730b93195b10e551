import * as z from "zod/mini";
import { count, integer } from "./solver-values.ts";

// The outcome of running the admitted operations through the real handlers.

const drift = {
  /** The operations that had run before, in that order. */
  after: z.array(z.string()),
  /** One-based; 0 is the state before the first operation. */
  step: count,
  id: z.nullable(z.string()),
  operation: z.nullable(z.string()),
  key: z.string(),
  /** `null` where the key should not exist, or does not. */
  expected: z.nullable(integer),
  got: z.nullable(integer),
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

export const driftSchema = z.strictObject({ order: z.enum(driftOrders), ...drift });

const replayed = {
  status: z.enum(["verified", "drift", "not run"]),
  /** Whole orders of the admitted operations, and the steps of all of them. */
  orders: count,
  steps: count,
  /** Small groups of operations that share keys, run through the handlers from each of their subsets. */
  subsets: z.strictObject({ groups: count, of: count, steps: count }),
};

export const replaySchema = z.strictObject({ ...replayed, drift: z.nullable(driftSchema) });

export const newerReplaySchema = z.strictObject({
  ...replayed,
  /** `refused`: an operation that its domain refuses was run from the start, and changed something. */
  drift: z.nullable(z.strictObject({ order: z.enum([...driftOrders, "refused"]), ...drift })),
});
