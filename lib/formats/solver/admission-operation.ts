import * as z from "zod/mini";
import { count, integer } from "./solver-values.ts";

// The schema of one operation in a result: its verdict, the reasons, and what would make it fit.

/** A set of holders: how many, and which ones when they are few enough to be listed. */
const holders = z.strictObject({ count, ids: z.optional(z.array(z.string())) });

export const boundWhySchema = z.strictObject({
  bound: z.string(),
  key: z.string(),
  limit: integer,
  initial: integer,
  /** What the holders leave, what the operation needs, and what is missing. */
  headroom: integer,
  need: integer,
  shortfall: integer,
  /** The first `upTo` holders on that side of the key; `ids` when they are few. */
  heldBy: z.strictObject({
    side: z.enum(["debits", "credits"]),
    upTo: count,
    total: integer,
    ids: z.optional(z.array(z.string())),
  }),
  /** The fewest of them that already leave too little. */
  smallest: holders,
  /** The fewest of them without which there would be room; `null` when there would be none at all. */
  repair: z.nullable(holders),
  /** Changes that would make it fit: a higher initial balance (lower, for a cap), or a smaller amount. */
  admissibleIf: z.strictObject({
    depositAtLeast: z.optional(integer),
    withdrawalAtLeast: z.optional(integer),
    amountAtMost: integer,
  }),
});

export const propertyWhySchema = z.strictObject({
  property: z.string(),
  component: count,
  /** The admitted operations of the component: with them, no order keeps the property. */
  with: z.array(z.string()),
  /** The smallest subset of `with` that already leaves no safe order. */
  smallest: z.optional(holders),
  /** The fewest of `with` to remove for a safe order; `null` if no removal helps. */
  repair: z.optional(z.nullable(holders)),
});

const operation = {
  id: z.string(),
  operation: z.string(),
  input: z.json(),
  /** The number of earlier batches that left this carried operation out. */
  age: z.optional(count),
  footprint: z.array(z.string()),
  effects: z.array(z.strictObject({ key: z.string(), delta: integer })),
};

const path = z.enum(["escrow", "search"]);

/**
 * The range of amounts that the bounds admit; a negative amount moves the other way. Present when all of
 * an operation's changes have one size and no property reads their keys. `given` names what is held fixed:
 * the rest of the batch, which is decided again, or the other admitted operations.
 */
export const admittedIffSchema = z.strictObject({
  amountAtLeast: z.nullable(integer),
  amountAtMost: z.nullable(integer),
  given: z.enum(["the batch", "the other admitted"]),
});

const reason = z.union([
  z.enum([
    "unclassified write",
    "no implementing write",
    "unknown key",
    "search bound exhausted",
    "model drift",
  ]),
  z.templateLiteral(["initial state violates ", z.string()]),
]);

const aboutInconclusive = {
  operation: z.optional(z.string()),
  key: z.optional(z.string()),
  keys: z.optional(z.array(z.string())),
  violated: z.optional(z.array(z.string())),
  component: z.optional(count),
  size: z.optional(count),
  bound: z.optional(count),
};

const decidedSchemas = [
  z.strictObject({
    ...operation,
    path,
    verdict: z.literal("admitted"),
    admittedIff: z.optional(admittedIffSchema),
  }),
  z.strictObject({
    ...operation,
    path,
    verdict: z.literal("deferred"),
    why: z.array(z.union([boundWhySchema, propertyWhySchema])).check(z.minLength(1)),
    admittedIff: z.optional(admittedIffSchema),
    /** Whether it could be admitted alone once this write is made. */
    fitsAfterWrite: z.optional(z.boolean()),
  }),
] as const;

const inconclusive = { ...operation, verdict: z.literal("inconclusive"), reason };

export const operationSchema = z.discriminatedUnion("verdict", [
  ...decidedSchemas,
  z.strictObject({ ...inconclusive, about: z.strictObject(aboutInconclusive) }),
]);

export const newerOperationSchema = z.discriminatedUnion("verdict", [
  ...decidedSchemas,
  /** The domain itself refuses the input, whatever the balances are. */
  z.strictObject({ ...operation, verdict: z.literal("refused"), rule: z.string() }),
  z.strictObject({
    ...inconclusive,
    about: z.strictObject({
      ...aboutInconclusive,
      /** Keys of the state that are spelled almost like the unknown one. */
      near: z.optional(z.array(z.string())),
    }),
  }),
]);
