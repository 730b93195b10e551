import * as z from "zod/mini";
import { countSchema, integerSchema } from "./solver-values.ts";

// The schema of one operation in a result: its verdict, the reasons, and what would make it fit.

/**
 * A set of holders, the admitted operations that reserve headroom: their number, and their ids if they are few enough
 * to list.
 */
const holdersSchema = z.strictObject({ count: countSchema, ids: z.optional(z.array(z.string())) });

export const boundWhyTraceSchema = z.strictObject({
  bound: z.string(),
  key: z.string(),
  limit: integerSchema,
  initial: integerSchema,
  /** The headroom that the holders leave, the amount that the operation needs, and the difference. */
  headroom: integerSchema,
  need: integerSchema,
  shortfall: integerSchema,
  /** The first `upTo` holders on that side of the key; `ids` when they are few. */
  heldBy: z.strictObject({
    side: z.enum(["debits", "credits"]),
    upTo: countSchema,
    total: integerSchema,
    ids: z.optional(z.array(z.string())),
  }),
  /** The smallest set of holders that already leaves too little headroom. */
  smallest: holdersSchema,
  /** The smallest set of holders whose removal would leave enough headroom, or `null` if no removal would. */
  repair: z.nullable(holdersSchema),
  /** Changes that would make it fit: a higher initial balance (lower, for a cap), or a smaller amount. */
  admissibleIf: z.strictObject({
    depositAtLeast: z.optional(integerSchema),
    withdrawalAtLeast: z.optional(integerSchema),
    amountAtMost: integerSchema,
  }),
});

export const propertyWhyTraceSchema = z.strictObject({
  property: z.string(),
  component: countSchema,
  /** The admitted operations of the component: with them, no order keeps the property. */
  with: z.array(z.string()),
  /** The smallest subset of `with` that already leaves no safe order. */
  smallest: z.optional(holdersSchema),
  /** The fewest of `with` to remove for a safe order; `null` if no removal helps. */
  repair: z.optional(z.nullable(holdersSchema)),
});

const operationFields = {
  id: z.string(),
  operation: z.string(),
  input: z.json(),
  /** For an operation carried over from earlier batches: the number of batches that deferred it. */
  age: z.optional(countSchema),
  footprint: z.array(z.string()),
  effects: z.array(z.strictObject({ key: z.string(), delta: integerSchema })),
};

const path = z.enum(["escrow", "search"]);

/**
 * The range of amounts for which the bounds admit the operation. A negative amount moves money in the opposite
 * direction. It is present only when all of the operation's changes have the same size and no property reads their
 * keys. `given` names what is held fixed: the rest of the batch, which is decided again, or the other admitted
 * operations.
 */
export const admittedIffSchema = z.strictObject({
  amountAtLeast: z.nullable(integerSchema),
  amountAtMost: z.nullable(integerSchema),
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
    path,
    verdict: z.literal("admitted"),
    admittedIff: z.optional(admittedIffSchema),
  }),
  z.strictObject({
    ...operationFields,
    path,
    verdict: z.literal("deferred"),
    why: z.array(z.union([boundWhyTraceSchema, propertyWhyTraceSchema])).check(z.minLength(1)),
    admittedIff: z.optional(admittedIffSchema),
    /** Whether it could be admitted on its own after this write. */
    fitsAfterWrite: z.optional(z.boolean()),
  }),
] as const;

const inconclusiveFields = { ...operationFields, verdict: z.literal("inconclusive"), reason };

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
