import { readPlainJson } from "@receipts/formats/json/plain-json.ts";
import * as z from "zod";
import { jsonUnits } from "../admission/layout/amounts.ts";

const name = z
  .string()
  .regex(
    /^[a-z][A-Za-z0-9_]*$/,
    "a name that starts with a lowercase letter and contains only letters, digits and _",
  );
const limit = z.union(
  [z.number(), z.string().regex(/^-?\d+(?:\.\d+)?$/, "a number"), z.bigint()],
  "a number",
);

const operation = z
  .strictObject({
    /** Fields of the input that name a key; from each the amount is taken. */
    takes: z.array(name).default([]),
    /** Fields that name a key to which the amount is added. */
    adds: z.array(name).default([]),
    /** The field that says how much, or the same number for all. */
    amount: z
      .union([name, z.number().positive("a positive number")], "a field name or a positive number")
      .default(1),
    /** Other fields that an operation may have; they change nothing. */
    notes: z.array(name).default([]),
  })
  .refine(
    ({ takes, adds }) => takes.length + adds.length > 0,
    "at least one field in takes or adds",
  )
  .refine(
    ({ takes, adds, notes, amount }) => ![...takes, ...adds, ...notes].includes(String(amount)),
    "an amount field that is not also in takes, adds or notes",
  );

const bound = z
  .strictObject({
    atLeast: limit.optional(),
    atMost: limit.optional(),
    /** One key, or keys whose sum is bounded. By default the bound applies to every key. */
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
    .record(name, operation)
    .refine((all) => Object.keys(all).length > 0, "at least one operation"),
  limits: z.record(z.string().min(1), bound).default({}),
  /** The initial balance of keys that the state lacks. Without it they are unknown. */
  newKeys: limit.optional(),
});

type Written = z.output<typeof declarationSchema>;

/** Rules whose numbers are whole units. An operation's `amount` is a field name or a number. */
export type Declaration = Omit<Written, "operations"> & {
  readonly operations: Readonly<
    Record<string, Omit<Written["operations"][string], "amount"> & { amount: string | bigint }>
  >;
};

/** Reads a declaration whose numbers have `scale` decimal places, or returns an error message with its location. */
export function readDeclaration(text: string, scale = 0): Declaration | string {
  const read = readPlainJson(text);
  if (!read.ok) return `${read.problem.line}:${read.problem.column}: ${read.problem.message}`;
  const declared = declarationSchema.safeParse(read.value);
  if (declared.success) return inUnits(declared.data, scale);
  const [issue] = declared.error.issues;
  const place = issue?.path.map((step) => `/${String(step)}`).join("") ?? "";
  const at = ` at ${place || "the top level"}: `;
  if (issue?.code === "unrecognized_keys") return `${at}unknown field ${issue.keys.join(", ")}`;
  const { message = "" } = (issue?.code === "invalid_key" ? issue.issues[0] : issue) ?? {};
  return `${at}expected ${message.replace(/^(?:Invalid input: )?(?:expected )?/, "")}`;
}

function inUnits({ operations, limits, newKeys }: Written, scale: number): Declaration | string {
  const problems: string[] = [];
  const units = (written: string | number | bigint, pointer: string): bigint => {
    const read = jsonUnits(Number.isSafeInteger(written) ? BigInt(written) : written, scale);
    if (!read.ok) problems.push(` at ${pointer}: ${read.why}`);
    return read.ok ? BigInt(String(read.json)) : 0n;
  };
  const optional = (written: Written["newKeys"], pointer: string) =>
    written === undefined ? undefined : units(written, pointer);
  const declaration = {
    operations: mapValues(operations, ({ amount, ...fields }, key) => ({
      ...fields,
      amount: typeof amount === "string" ? amount : units(amount, `/operations/${key}/amount`),
    })),
    limits: mapValues(limits, ({ atLeast, atMost, ...keys }, key) => ({
      ...keys,
      atLeast: optional(atLeast, `/limits/${key}/atLeast`),
      atMost: optional(atMost, `/limits/${key}/atMost`),
    })),
    newKeys: optional(newKeys, "/newKeys"),
  };
  return problems[0] ?? declaration;
}

function mapValues<From, To>(
  record: Readonly<Record<string, From>>,
  change: (value: From, key: string) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([key, it]) => [key, change(it, key)]));
}
