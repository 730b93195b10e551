import { readPlainJson } from "@receipts/formats/json/plain-json.ts";
import * as z from "zod";

const name = z
  .string()
  .regex(
    /^[a-z][A-Za-z0-9_]*$/,
    "a name that starts with a lowercase letter and contains only letters, digits and _",
  );
const limit = z.union([z.int(), z.string().regex(/^-?\d+$/), z.bigint()]);

const operation = z
  .strictObject({
    /** Fields of the input that name a key; from each the amount is taken. */
    takes: z.array(name).default([]),
    /** Fields that name a key to which the amount is added. */
    adds: z.array(name).default([]),
    /** The field that says how much, or the same number for all. */
    amount: z.union([name, z.int().min(1)]).default(1),
    /** Other fields that an operation may have; they change nothing. */
    notes: z.array(name).default([]),
  })
  .refine(
    ({ takes, adds }) => takes.length + adds.length > 0,
    "at least one field in takes or adds",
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
  operations: z.record(name, operation),
  limits: z.record(z.string().min(1), bound).default({}),
  /** The initial balance of keys that the state lacks. Without it they are unknown. */
  newKeys: limit.optional(),
});

export type Declaration = z.output<typeof declarationSchema>;

/** Reads a declaration, or returns an error message with its location. */
export function readDeclaration(text: string): Declaration | string {
  const read = readPlainJson(text);
  if (!read.ok) return `${read.problem.line}:${read.problem.column}: ${read.problem.message}`;
  const declared = declarationSchema.safeParse(read.value);
  if (declared.success) return declared.data;
  const [issue] = declared.error.issues;
  const place = issue?.path.map((step) => `/${String(step)}`).join("") ?? "";
  const at = ` at ${place || "the top level"}: `;
  if (issue?.code === "unrecognized_keys") return `${at}unknown field ${issue.keys.join(", ")}`;
  return `${at}expected ${issue?.message.replace(/^(?:Invalid input: )?(?:expected )?/, "")}`;
}
