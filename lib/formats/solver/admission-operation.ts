import * as z from "zod/mini";
import { amountSchema, countSchema, operationInputSchema } from "./solver-values.ts";

// The schema of one operation in an admission result: its verdict, the reasons for it, and the changes that would get
// the operation admitted.

/**
 * A set of holders: their number, and their ids if there are few enough to list. A holder is an admitted operation
 * that reserves part of a key's headroom, the amount that is left before a bound would be violated.
 */
const holdersSchema = z.strictObject({ count: countSchema, ids: z.optional(z.array(z.string())) });

/** Explains why a bound on a key caused an operation to be deferred. */
export const boundWhyTraceSchema = z.strictObject({
  bound: z.string(),
  key: z.string(),
  limit: amountSchema,
  initial: amountSchema,
  /**
   * The headroom that remains after the holders. `need` is the amount that the operation requires, and `shortfall` is
   * the difference between the two. If only the operation's writes to a database move the limit past the balance, `need`
   * is zero or negative, and the operation lists no effects.
   */
  headroom: amountSchema,
  need: amountSchema,
  shortfall: amountSchema,
  /**
   * The holders, which are the first `upTo` debits or credits of the key. `ids` is present only if there are few of
   * them.
   */
  heldBy: z.strictObject({
    side: z.enum(["debits", "credits"]),
    upTo: countSchema,
    total: amountSchema,
    ids: z.optional(z.array(z.string())),
  }),
  /** The smallest set of holders that already leaves too little headroom. */
  smallest: holdersSchema,
  /** The smallest set of holders whose removal would leave enough headroom, or `null` if no removal would. */
  repair: z.nullable(holdersSchema),
  /**
   * The changes that would get the operation admitted: a higher initial balance (or a lower one, for an upper bound),
   * or a smaller amount.
   */
  admissibleIf: z.strictObject({
    depositAtLeast: z.optional(amountSchema),
    withdrawalAtLeast: z.optional(amountSchema),
    amountAtMost: amountSchema,
  }),
});

/**
 * Explains why a property, an invariant that is checked by searching orders of operations, caused an operation to be
 * deferred.
 */
export const propertyWhyTraceSchema = z.strictObject({
  property: z.string(),
  component: countSchema,
  /**
   * The admitted operations in the same connected component. Together with them, the operation violates the property
   * in every order.
   */
  with: z.array(z.string()),
  /** The smallest subset of `with` that already leaves no safe order. */
  smallest: z.optional(holdersSchema),
  /** The smallest subset of `with` whose removal would leave a safe order, or `null` if no removal would. */
  repair: z.optional(z.nullable(holdersSchema)),
});

const operationFields = {
  id: z.string(),
  operation: z.string(),
  input: operationInputSchema,
  /** For an operation carried over from earlier batches: the number of batches that deferred it. */
  age: z.optional(countSchema),
  footprint: z.array(z.string()),
  effects: z.array(z.strictObject({ key: z.string(), delta: amountSchema })),
};

/**
 * How the operation was decided: by checking bounds against reserved amounts (`escrow`), or by searching orders
 * (`search`).
 */
const decisionPathSchema = z.enum(["escrow", "search"]);

/**
 * The range of amounts for which the operation would be admitted ("iff" means "if and only if"). A negative amount
 * moves money in the opposite direction. The range is present only when all of the operation's changes have the same
 * size, no property reads their keys, and no write that was skipped could move their bounds. `given` names what is
 * assumed to stay the same: the rest of the batch, which is then decided again, or the set of other admitted operations.
 */
export const admittedIffSchema = z.strictObject({
  amountAtLeast: z.nullable(amountSchema),
  amountAtMost: z.nullable(amountSchema),
  given: z.enum(["the batch", "the other admitted"]),
});

const inconclusiveReasonSchema = z.union([
  z.enum([
    "unclassified write",
    "no implementing write",
    "unknown key",
    "search bound exhausted",
    "model drift",
  ]),
  z.templateLiteral(["initial state violates ", z.string()]),
]);

const inconclusiveDetails = {
  operation: z.optional(z.string()),
  key: z.optional(z.string()),
  keys: z.optional(z.array(z.string())),
  violated: z.optional(z.array(z.string())),
  component: z.optional(countSchema),
  size: z.optional(countSchema),
  bound: z.optional(countSchema),
};

const decidedSchemas = [
  z.strictObject({
    ...operationFields,
    path: decisionPathSchema,
    verdict: z.literal("admitted"),
    admittedIff: z.optional(admittedIffSchema),
  }),
  z.strictObject({
    ...operationFields,
    path: decisionPathSchema,
    verdict: z.literal("deferred"),
    why: z.array(z.union([boundWhyTraceSchema, propertyWhyTraceSchema])).check(z.minLength(1)),
    admittedIff: z.optional(admittedIffSchema),
    /** Whether the operation could be admitted on its own once this batch has been written. */
    fitsAfterWrite: z.optional(z.boolean()),
  }),
] as const;

const inconclusiveFields = {
  ...operationFields,
  verdict: z.literal("inconclusive"),
  reason: inconclusiveReasonSchema,
};

export const operationSchema = z.discriminatedUnion("verdict", [
  ...decidedSchemas,
  z.strictObject({ ...inconclusiveFields, about: z.strictObject(inconclusiveDetails) }),
]);

export const operationV2Schema = z.discriminatedUnion("verdict", [
  ...decidedSchemas,
  /** The spec itself rejects the input, whatever the balances are. */
  z.strictObject({ ...operationFields, verdict: z.literal("refused"), rule: z.string() }),
  z.strictObject({
    ...inconclusiveFields,
    about: z.strictObject({
      ...inconclusiveDetails,
      /** Keys of the state that are spelled almost like the unknown one. */
      near: z.optional(z.array(z.string())),
    }),
  }),
]);
