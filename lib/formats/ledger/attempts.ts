import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";
import { eventV1Schema, groupSchema } from "./events.ts";
import {
  currencySchema,
  idSchema,
  instantSchema,
  memberAmountSchema,
  postingKindV1Schema,
} from "./ledger-values.ts";
import { verificationSchema } from "./verification.ts";

const stepFields = {
  title: z.string().min(1),
  /** The expected outcome. Any other outcome is reported. */
  expect: z.enum(["done", "waiting", "parked", "refused"]),
};

/** One action to try on a ledger. */
const stepSchema = z.union([
  /** Statements in one transaction, as the application or as the owner. */
  z.strictObject({
    ...stepFields,
    role: z.enum(["app", "owner"]),
    sql: z.array(z.string()).min(1),
  }),
  /** A query, whose rows become part of the outcome. */
  z.strictObject({ ...stepFields, query: z.string() }),
  /** Postings from which the program is asked to build a journal. */
  z.strictObject({
    ...stepFields,
    lines: z.array(
      memberAmountSchema.extend({ currency: currencySchema, kind: postingKindV1Schema }),
    ),
  }),
  /** Record an event as the application, or deliver one at the given time. */
  z.strictObject({ ...stepFields, record: idSchema }),
  z.strictObject({ ...stepFields, deliver: idSchema, at: instantSchema }),
]);

/** A script of steps to try in order, on a ledger that initially contains only these groups. */
export const scriptSchema = z.strictObject({
  schema: z.literal("evenly.script/1"),
  groups: z.array(groupSchema),
  events: z.array(eventV1Schema),
  steps: z.array(stepSchema).min(1),
});

const attemptSchema = z.strictObject({
  title: z.string(),
  expected: stepFields.expect,
  outcome: stepFields.expect,
  /** Where a transaction was rejected: the statement, counted from 1, or the commit. */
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

export type ScriptStep = z.output<typeof stepSchema>;
export type AttemptScript = z.output<typeof scriptSchema>;
export type StepAttempt = z.output<typeof attemptSchema>;
export type AttemptsReport = z.output<typeof attemptsSchema>;

export function encodeAttempts(attempts: AttemptsReport): string {
  return toCanonicalJson(z.encode(attemptsSchema, attempts));
}
