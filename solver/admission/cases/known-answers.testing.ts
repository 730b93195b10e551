import * as z from "zod";

/** An integer in a case: a JSON number if it is a safe integer, otherwise a decimal string. */
const integerSchema = z
  .union([z.int(), z.string().regex(/^-?\d+$/)])
  .transform((raw) => BigInt(raw));

const propertyFields = { name: z.string(), scope: z.enum(["step", "commit"]) };

const propertySchema = z.discriminatedUnion("kind", [
  z.strictObject({ ...propertyFields, kind: z.literal("even"), key: z.string() }),
  z.strictObject({
    ...propertyFields,
    kind: z.literal("mod"),
    key: z.string(),
    m: integerSchema,
    in: z.array(integerSchema),
  }),
  z.strictObject({
    ...propertyFields,
    kind: z.literal("notEqual"),
    key: z.string(),
    value: integerSchema,
  }),
  z.strictObject({ ...propertyFields, kind: z.literal("sumEven"), keys: z.array(z.string()) }),
]);

const explanationSchema = z.discriminatedUnion("kind", [
  z.strictObject({
    kind: z.literal("bound"),
    later: z.boolean().optional(),
    bounds: z.array(
      z.strictObject({
        bound: z.string(),
        key: z.string(),
        initial: integerSchema,
        limit: integerSchema,
        headroom: integerSchema,
        need: integerSchema,
        shortfall: integerSchema,
        consumers: z.array(z.strictObject({ id: z.string(), amount: integerSchema })),
      }),
    ),
  }),
  z.strictObject({
    kind: z.literal("property"),
    property: z.string(),
    properties: z.array(z.string()),
    component: z.array(z.string()),
    admitted: z.array(z.string()),
  }),
  z.strictObject({
    kind: z.literal("inconclusive"),
    keys: z.array(z.string()).optional(),
    key: z.string().optional(),
    violated: z.array(z.string()).optional(),
    component: z.array(z.string()).optional(),
    size: z.int().optional(),
    bound: z.int().optional(),
  }),
]);

const answerSchema = z.strictObject({
  verdicts: z.array(
    z.strictObject({
      id: z.string(),
      verdict: z.enum(["admitted", "deferred", "inconclusive"]),
      path: z.enum(["escrow", "search"]).optional(),
      reason: z.string().optional(),
      why: explanationSchema.optional(),
    }),
  ),
  admitted: z.array(z.string()),
  witness: z.array(
    z.strictObject({
      component: z.array(z.string()),
      order: z.array(z.string()),
      safeOrders: integerSchema,
      orders: integerSchema,
    }),
  ),
  intervals: z.array(
    z.strictObject({
      key: z.string(),
      initial: integerSchema,
      low: integerSchema,
      high: integerSchema,
      final: integerSchema,
    }),
  ),
  // Statistics about the case. `maximum` is the largest set that is safe in any order, and `withSomeOrder` is the size
  // of the largest set that is safe in at least one order.
  measured: z.strictObject({
    rounds: z.int(),
    readmitted: z.array(z.string()),
    safeOrders: z.string(),
    orders: z.string(),
    maximum: z.strictObject({ size: z.int(), set: z.array(z.string()) }).optional(),
    withSomeOrder: z.int().optional(),
  }),
});

const errorSchema = z.strictObject({
  error: z.string(),
  at: z.int(),
  field: z.string(),
  exit: z.literal(2),
});

/** One line of `cases.jsonl`: an admission problem and its expected answer or error. */
const knownAnswerSchema = z.strictObject({
  name: z.string(),
  category: z.string(),
  seed: z.int().optional(),
  why: z.string().optional(),
  expect: z.record(z.string(), z.string()).optional(),
  sensitive: z.array(z.string()).optional(),
  problem: z.strictObject({
    accounts: z.array(z.strictObject({ key: z.string(), balance: integerSchema })),
    bounds: z.array(
      z.strictObject({
        name: z.string(),
        kind: z.enum(["at_least", "at_most"]),
        key: z.string().optional(),
        all: z.literal(true).optional(),
        limit: integerSchema,
      }),
    ),
    properties: z.array(propertySchema).default([]),
    /** The operations of the batch. They are not validated, because some are malformed on purpose. */
    ops: z.array(z.record(z.string(), z.unknown())),
    searchBound: z.int(),
  }),
  expected: z.union([answerSchema, errorSchema]),
});

export type KnownAnswer = z.infer<typeof knownAnswerSchema>;
export type ExpectedAnswer = z.infer<typeof answerSchema>;
export type CaseProperty = KnownAnswer["problem"]["properties"][number];

/** Parses and validates every case in the text of `cases.jsonl`. */
export function readKnownAnswers(text: string): readonly KnownAnswer[] {
  return text
    .trimEnd()
    .split("\n")
    .map((line) => knownAnswerSchema.parse(JSON.parse(line)));
}

/** Converts a case's property to a predicate over the balances of its keys. */
export function toCasePredicate(property: CaseProperty): (balances: readonly bigint[]) => boolean {
  const remainder = (value: bigint, modulus: bigint): bigint =>
    ((value % modulus) + modulus) % modulus;
  return (balances) => {
    const [balance = 0n] = balances;
    switch (property.kind) {
      case "even":
        return remainder(balance, 2n) === 0n;
      case "mod":
        return property.in.includes(remainder(balance, property.m));
      case "notEqual":
        return balance !== property.value;
      case "sumEven":
        return (
          remainder(
            balances.reduce((sum, item) => sum + item, 0n),
            2n,
          ) === 0n
        );
    }
  };
}

export function getCasePropertyKeys(property: CaseProperty): readonly string[] {
  return property.kind === "sumEven" ? property.keys : [property.key];
}
