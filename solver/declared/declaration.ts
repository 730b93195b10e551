import { readPlainJson } from "@receipts/formats/json/plain-json.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import * as z from "zod";
import { parseJsonAmount } from "../admission/layout/amounts.ts";

const nameSchema = z
  .string()
  .regex(
    /^[a-z][A-Za-z0-9_]*$/,
    "a name that starts with a lowercase letter and contains only letters, digits and _",
  );
const limitSchema = z.union(
  [z.number(), z.string().regex(/^-?\d+(?:\.\d+)?$/, "a number"), z.bigint()],
  "a number",
);

const operationSchema = z
  .strictObject({
    /** The input fields that name a key from which the amount is subtracted. */
    takes: z.array(nameSchema).default([]),
    /** The input fields that name a key to which the amount is added. */
    adds: z.array(nameSchema).default([]),
    /** The field that holds the amount, or a constant amount. */
    amount: z
      .union(
        [nameSchema, z.number().positive("a positive number")],
        "a field name or a positive number",
      )
      .default(1),
    /** Other fields that an operation may have; they change nothing. */
    notes: z.array(nameSchema).default([]),
  })
  .refine(
    ({ takes, adds }) => takes.length + adds.length > 0,
    "at least one field in takes or adds",
  )
  .refine(
    ({ takes, adds, notes, amount }) => ![...takes, ...adds, ...notes].includes(String(amount)),
    "an amount field that is not also in takes, adds or notes",
  );

const boundSchema = z
  .strictObject({
    atLeast: limitSchema.optional(),
    atMost: limitSchema.optional(),
    /**
     * `key` restricts the bound to one key, and `sumOf` applies it to the sum of several keys. By default the bound
     * applies to every key.
     */
    key: z.string().optional(),
    sumOf: z.array(z.string()).optional(),
  })
  .refine(
    ({ atLeast, atMost }) => (atLeast === undefined) !== (atMost === undefined),
    "either atLeast or atMost",
  )
  .refine(({ key, sumOf }) => key === undefined || sumOf === undefined, "either key or sumOf");

/** Operations and limits declared as JSON, for domains that need no handlers. */
const declarationSchema = z.strictObject({
  operations: z
    .record(nameSchema, operationSchema)
    .refine((operations) => Object.keys(operations).length > 0, "at least one operation"),
  limits: z.record(z.string().min(1), boundSchema).default({}),
  /** The initial balance of keys that the state lacks. Without it, such keys are reported as unknown. */
  newKeys: limitSchema.optional(),
});

type RawDeclaration = z.output<typeof declarationSchema>;

/** Rules whose numbers are integer minor units. An operation's `amount` is a field name or a number. */
export type RulesDeclaration = Omit<RawDeclaration, "operations"> & {
  readonly operations: Readonly<
    Record<
      string,
      Omit<RawDeclaration["operations"][string], "amount"> & { amount: string | bigint }
    >
  >;
};

/** Reads a declaration whose numbers have `scale` decimal places, or returns an error message with its location. */
export function readDeclaration(text: string, scale = 0): Result<RulesDeclaration, string> {
  const parsed = readPlainJson(text);
  if (!parsed.ok)
    return failure(`${parsed.error.line}:${parsed.error.column}: ${parsed.error.message}`);
  const validation = declarationSchema.safeParse(parsed.value);
  if (validation.success) return scaleDeclaration(validation.data, scale);
  const [issue] = validation.error.issues;
  const pointer = issue?.path.map((step) => `/${String(step)}`).join("") ?? "";
  const prefix = ` at ${pointer || "the top level"}: `;
  if (issue?.code === "unrecognized_keys")
    return failure(`${prefix}unknown field ${issue.keys.join(", ")}`);
  const { message = "" } = (issue?.code === "invalid_key" ? issue.issues[0] : issue) ?? {};
  return failure(`${prefix}expected ${message.replace(/^(?:Invalid input: )?(?:expected )?/, "")}`);
}

function scaleDeclaration(
  { operations, limits, newKeys }: RawDeclaration,
  scale: number,
): Result<RulesDeclaration, string> {
  const problems: string[] = [];
  const toUnits = (raw: string | number | bigint, pointer: string): bigint => {
    const parsed = parseJsonAmount(Number.isSafeInteger(raw) ? BigInt(raw) : raw, scale);
    if (!parsed.ok) problems.push(` at ${pointer}: ${parsed.error}`);
    return parsed.ok ? BigInt(String(parsed.value)) : 0n;
  };
  const toOptionalUnits = (raw: RawDeclaration["newKeys"], pointer: string) =>
    raw === undefined ? undefined : toUnits(raw, pointer);
  const declaration = {
    operations: mapValues(operations, ({ amount, ...fields }, key) => ({
      ...fields,
      amount: typeof amount === "string" ? amount : toUnits(amount, `/operations/${key}/amount`),
    })),
    limits: mapValues(limits, ({ atLeast, atMost, ...keys }, key) => ({
      ...keys,
      atLeast: toOptionalUnits(atLeast, `/limits/${key}/atLeast`),
      atMost: toOptionalUnits(atMost, `/limits/${key}/atMost`),
    })),
    newKeys: toOptionalUnits(newKeys, "/newKeys"),
  };
  const [problem] = problems;
  return problem === undefined ? success(declaration) : failure(problem);
}

function mapValues<From, To>(
  record: Readonly<Record<string, From>>,
  change: (value: From, key: string) => To,
): Record<string, To> {
  return Object.fromEntries(
    Object.entries(record).map(([key, value]) => [key, change(value, key)]),
  );
}
