import * as z from "zod";
import { canonicalText } from "../json/canonical-json.ts";
import { firstEventSchema, groupSchema } from "./events.ts";
import {
  currencySchema,
  firstPostingKindSchema,
  idSchema,
  instantSchema,
  memberAmountSchema,
} from "./ledger-values.ts";
import { verificationSchema } from "./verification.ts";

const step = {
  title: z.string().min(1),
  /** The expected outcome. Any other outcome is reported. */
  expect: z.enum(["done", "waiting", "parked", "refused"]),
};

/** One action to try on a ledger. */
export const stepSchema = z.union([
  /** Statements in one transaction, as the application or as the owner. */
  z.strictObject({ ...step, role: z.enum(["app", "owner"]), sql: z.array(z.string()).min(1) }),
  /** A query, whose rows become part of the outcome. */
  z.strictObject({ ...step, query: z.string() }),
  /** Lines that the program is asked to make a journal of. */
  z.strictObject({
    ...step,
    lines: z.array(
      memberAmountSchema.extend({ currency: currencySchema, kind: firstPostingKindSchema }),
    ),
  }),
  /** An event that the application records, and one that a messenger delivers at a moment. */
  z.strictObject({ ...step, record: idSchema }),
  z.strictObject({ ...step, deliver: idSchema, at: instantSchema }),
]);

/** Steps to try in order, on a ledger that holds only these groups. */
export const scriptSchema = z.strictObject({
  schema: z.literal("evenly.script/1"),
  groups: z.array(groupSchema),
  events: z.array(firstEventSchema),
  steps: z.array(stepSchema).min(1),
});

export const attemptSchema = z.strictObject({
  title: z.string(),
  expected: step.expect,
  outcome: step.expect,
  /** Where a transaction was refused: the statement, counted from 1, or its end. */
  at: z.string().nullable(),
  sqlstate: z.string().nullable(),
  /** The database's message if there is one, otherwise the program's. */
  message: z.string().nullable(),
  rows: z.array(z.record(z.string(), z.string().nullable())),
});

/** The outcome of each step, and the verification of the ledger afterwards. */
export const attemptsSchema = z.strictObject({
  schema: z.literal("evenly.attempts/1"),
  steps: z.array(attemptSchema),
  verification: verificationSchema,
});

export type Step = z.output<typeof stepSchema>;
export type Script = z.output<typeof scriptSchema>;
export type Attempt = z.output<typeof attemptSchema>;
export type Attempts = z.output<typeof attemptsSchema>;

export function encodeAttempts(attempts: Attempts): string {
  return canonicalText(z.encode(attemptsSchema, attempts));
}
