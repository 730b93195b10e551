import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";
import {
  currencySchema,
  dateSchema,
  idSchema,
  instantSchema,
  memberAmountSchema,
  moneySchema,
  stringMatching,
} from "./ledger-values.ts";
import { bigIntSchema } from "./minor.ts";

/** A name or title: one non-empty line. Lone surrogates are rejected because they cannot be stored. */
export const labelSchema = stringMatching(
  /^(?!\s)[^\p{Cc}\p{Cs}]{1,200}(?<!\s)$/u,
  "one line of 1 to 200 characters without leading or trailing spaces",
);

const percentSchema = stringMatching(
  /^(?:0|[1-9][0-9]{0,2})(?:\.[0-9]{1,6})?$/,
  'a percentage as text with at most six decimals, such as "33.3"',
);

const equalSplit = z.strictObject({
  mode: z.literal("equal"),
  among: z.array(idSchema).min(1),
});

const exactSplit = z.strictObject({
  mode: z.literal("exact"),
  amounts: z.array(memberAmountSchema).min(1),
});

const sharesSplit = z.strictObject({
  mode: z.literal("shares"),
  shares: z.array(z.strictObject({ member: idSchema, weight: bigIntSchema })).min(1),
});

const percentSplit = z.strictObject({
  mode: z.literal("percent"),
  percents: z.array(z.strictObject({ member: idSchema, percent: percentSchema })).min(1),
});

const adjustedSplit = z.strictObject({
  mode: z.literal("adjustments"),
  among: z.array(idSchema).min(1),
  adjustments: z.array(memberAmountSchema),
});

/** A split in `evenly.events/1`, where the same members always get the remainder. */
const splitV1Schema = z.discriminatedUnion("mode", [
  equalSplit,
  exactSplit,
  sharesSplit,
  percentSplit,
  adjustedSplit,
]);

/**
 * With `remainder: "in_turns"`, the minor units that are left over by a split rotate among the members: the expense's
 * id decides who gets them. Rebuilding a ledger recomputes its splits, so events without this field must keep the
 * older rule.
 */
const remainderField = { remainder: z.literal("in_turns").optional() };

/**
 * How a total is split. Every mode gives whole minor units that add up to the total. If `remainder` is set, the
 * leftover units rotate among the members. Otherwise they are assigned with the largest remainder method, with ties
 * broken by member id.
 */
export const splitSchema = z.discriminatedUnion("mode", [
  equalSplit.extend(remainderField),
  exactSplit,
  sharesSplit.extend(remainderField),
  percentSplit.extend(remainderField),
  adjustedSplit.extend(remainderField),
]);

const eventHeader = { id: idSchema, at: instantSchema, group: idSchema };

const expenseContent = {
  date: dateSchema,
  title: labelSchema,
  /** Negative for a refund, which reverses both the payments and the shares. */
  total: moneySchema,
  paidBy: z.array(memberAmountSchema).min(1),
  split: splitV1Schema,
};

const versionExpected = { error: "a whole number from 1 to 1000000" };
const versionSchema = z
  .int(versionExpected)
  .min(1, versionExpected)
  .max(1_000_000, versionExpected);

const expenseCreatedV1Schema = z.strictObject({
  type: z.literal("expense.created"),
  ...eventHeader,
  expense: idSchema,
  version: z.literal(1, { error: "1, because a new expense starts at version 1" }),
  ...expenseContent,
});

const expenseAmendedV1Schema = z.strictObject({
  type: z.literal("expense.amended"),
  ...eventHeader,
  expense: idSchema,
  /** The version that this event creates. It replaces the previous version. */
  version: versionSchema.min(2, { error: "2 or more: an amendment replaces a version" }),
  ...expenseContent,
});

const expenseCreatedSchema = expenseCreatedV1Schema.extend({ split: splitSchema });
const expenseAmendedSchema = expenseAmendedV1Schema.extend({ split: splitSchema });

const expenseDeletedSchema = z.strictObject({
  type: z.literal("expense.deleted"),
  ...eventHeader,
  expense: idSchema,
  /** The version that is reversed, which must be the current one. */
  version: versionSchema,
});

const paymentFields = { date: dateSchema, amount: moneySchema };

const settlementRecordedSchema = z.strictObject({
  type: z.literal("settlement.recorded"),
  ...eventHeader,
  settlement: idSchema,
  from: idSchema,
  to: idSchema,
  ...paymentFields,
});

const settlementReversedSchema = z.strictObject({
  type: z.literal("settlement.reversed"),
  ...eventHeader,
  settlement: idSchema,
});

const writeOffRecordedSchema = z.strictObject({
  type: z.literal("write_off.recorded"),
  ...eventHeader,
  writeOff: idSchema,
  debtor: idSchema,
  creditor: idSchema,
  ...paymentFields,
});

const writeOffReversedSchema = z.strictObject({
  type: z.literal("write_off.reversed"),
  ...eventHeader,
  writeOff: idSchema,
});

/**
 * `from` gives `amount` to `to` and receives its value in another currency, at an agreed rate. A debt is converted to
 * another currency in the same way, with the debtor giving the amount owed.
 */
const exchangeRecordedSchema = z.strictObject({
  type: z.literal("exchange.recorded"),
  ...eventHeader,
  exchange: idSchema,
  from: idSchema,
  to: idSchema,
  ...paymentFields,
  // The currency that `from` receives.
  into: currencySchema,
  /**
   * The value of one unit of the amount's currency, in the currency `into`. For example, 2,000 JPY at a rate of 0.58
   * is 1,160.00 INR.
   */
  rate: stringMatching(
    /^(?=.*[1-9])\d{1,30}(?:\.\d{1,30})?$/,
    'a rate as a positive decimal in text, such as "0.58"',
  ),
});

const exchangeReversedSchema = z.strictObject({
  type: z.literal("exchange.reversed"),
  ...eventHeader,
  exchange: idSchema,
});

/** The events of `evenly.events/1`. */
export const eventV1Schema = z.discriminatedUnion("type", [
  expenseCreatedV1Schema,
  expenseAmendedV1Schema,
  expenseDeletedSchema,
  settlementRecordedSchema,
  settlementReversedSchema,
  writeOffRecordedSchema,
]);

export const eventSchema = z.discriminatedUnion("type", [
  expenseCreatedSchema,
  expenseAmendedSchema,
  expenseDeletedSchema,
  settlementRecordedSchema,
  settlementReversedSchema,
  writeOffRecordedSchema,
  writeOffReversedSchema,
  exchangeRecordedSchema,
  exchangeReversedSchema,
]);

export const groupSchema = z.strictObject({
  id: idSchema,
  name: labelSchema,
  members: z.array(z.strictObject({ id: idSchema, name: labelSchema })).min(1),
});

/**
 * A file of events, in the order in which they reach the ledger. With `replay`, the ledger takes its clock from the
 * events and its random bits from the seed, so the same file produces the same journals with the same ids. Without it,
 * a stored ledger takes both from the machine. The in-memory ledger of `--events` always replays.
 */
export const eventsV1Schema = z.strictObject({
  schema: z.literal("evenly.events/1"),
  replay: z.strictObject({ seed: z.string().min(1) }).optional(),
  groups: z.array(groupSchema),
  events: z.array(eventV1Schema),
});

/** Version 2 adds rotating remainders, exchanges, and reversed write-offs. */
export const eventsSchema = eventsV1Schema.extend({
  schema: z.literal("evenly.events/2"),
  events: z.array(eventSchema),
});

/** Either version, for encoding and for files that were already validated. */
const anyEventsSchema = eventsSchema.extend({
  schema: z.enum(["evenly.events/1", "evenly.events/2"]),
});

export type Split = z.output<typeof splitSchema>;
export type ExpenseCreated = z.output<typeof expenseCreatedSchema>;
export type ExpenseAmended = z.output<typeof expenseAmendedSchema>;
export type WriteOffRecorded = z.output<typeof writeOffRecordedSchema>;
export type ExchangeRecorded = z.output<typeof exchangeRecordedSchema>;
export type Event = z.output<typeof eventSchema>;
export type Group = z.output<typeof groupSchema>;
export type EventsFile = z.output<typeof anyEventsSchema>;

export function encodeEvents(events: EventsFile): string {
  return toCanonicalJson(z.encode(anyEventsSchema, events));
}
