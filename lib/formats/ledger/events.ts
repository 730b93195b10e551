import * as z from "zod";
import { canonicalText } from "../json/canonical-json.ts";
import {
  currencySchema,
  dateSchema,
  idSchema,
  instantSchema,
  memberAmountSchema,
  moneySchema,
  textMatching,
} from "./ledger-values.ts";
import { wholeSchema } from "./minor.ts";

/** A name or title: one non-empty line. Lone surrogates are refused because they cannot be stored. */
export const labelSchema = textMatching(
  /^(?!\s)[^\p{Cc}\p{Cs}]{1,200}(?<!\s)$/u,
  "one line of 1 to 200 characters without leading or trailing spaces",
);

const percentSchema = textMatching(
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
  shares: z.array(z.strictObject({ member: idSchema, weight: wholeSchema })).min(1),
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
const firstSplitSchema = z.discriminatedUnion("mode", [
  equalSplit,
  exactSplit,
  sharesSplit,
  percentSplit,
  adjustedSplit,
]);

/**
 * With this mark, members take turns at the remainder, chosen by the expense's id. A rebuilt ledger
 * recomputes its splits, so events without the mark must keep the older rule.
 */
const turns = { remainder: z.literal("in_turns").optional() };

/**
 * How a total is shared. All modes end in whole minor units that add up to the total. What does not divide
 * goes by turns where the split says so, and else by largest remainder, ties by member id.
 */
export const splitSchema = z.discriminatedUnion("mode", [
  equalSplit.extend(turns),
  exactSplit,
  sharesSplit.extend(turns),
  percentSplit.extend(turns),
  adjustedSplit.extend(turns),
]);

const fact = { id: idSchema, at: instantSchema, group: idSchema };

const expenseContent = {
  date: dateSchema,
  title: labelSchema,
  /** Negative for a refund, which reverses both the payments and the shares. */
  total: moneySchema,
  paidBy: z.array(memberAmountSchema).min(1),
  split: firstSplitSchema,
};

const versionSchema = z.int().min(1).max(1_000_000);

const firstExpenseCreatedSchema = z.strictObject({
  type: z.literal("expense.created"),
  ...fact,
  expense: idSchema,
  version: z.literal(1, { error: "1, because a new expense starts at version 1" }),
  ...expenseContent,
});

const firstExpenseAmendedSchema = z.strictObject({
  type: z.literal("expense.amended"),
  ...fact,
  expense: idSchema,
  /** The version this event makes; the one it replaces is the one before. */
  version: versionSchema.min(2, { error: "2 or more: an amendment replaces a version" }),
  ...expenseContent,
});

export const expenseCreatedSchema = firstExpenseCreatedSchema.extend({ split: splitSchema });
export const expenseAmendedSchema = firstExpenseAmendedSchema.extend({ split: splitSchema });

export const expenseDeletedSchema = z.strictObject({
  type: z.literal("expense.deleted"),
  ...fact,
  expense: idSchema,
  /** The version that is taken back: the current one. */
  version: versionSchema,
});

const payment = { date: dateSchema, amount: moneySchema };

export const settlementRecordedSchema = z.strictObject({
  type: z.literal("settlement.recorded"),
  ...fact,
  settlement: idSchema,
  from: idSchema,
  to: idSchema,
  ...payment,
});

export const settlementReversedSchema = z.strictObject({
  type: z.literal("settlement.reversed"),
  ...fact,
  settlement: idSchema,
});

export const writeOffRecordedSchema = z.strictObject({
  type: z.literal("write_off.recorded"),
  ...fact,
  writeOff: idSchema,
  debtor: idSchema,
  creditor: idSchema,
  ...payment,
});

export const writeOffReversedSchema = z.strictObject({
  type: z.literal("write_off.reversed"),
  ...fact,
  writeOff: idSchema,
});

/**
 * `from` hands `amount` to `to` and gets its worth in another currency back, at a rate that they name. A debt
 * turns into one in the other currency in the same way: the debtor hands over what is owed.
 */
export const exchangeRecordedSchema = z.strictObject({
  type: z.literal("exchange.recorded"),
  ...fact,
  exchange: idSchema,
  from: idSchema,
  to: idSchema,
  ...payment,
  into: currencySchema,
  /** How many `into` one unit of the amount's currency buys: 2,000 JPY at 0.58 INR are 1,160.00 INR. */
  rate: textMatching(
    /^(?=.*[1-9])\d{1,30}(?:\.\d{1,30})?$/,
    'a rate as a positive decimal in text, such as "0.58"',
  ),
});

export const exchangeReversedSchema = z.strictObject({
  type: z.literal("exchange.reversed"),
  ...fact,
  exchange: idSchema,
});

/** The events of `evenly.events/1`. */
export const firstEventSchema = z.discriminatedUnion("type", [
  firstExpenseCreatedSchema,
  firstExpenseAmendedSchema,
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
 * Facts for the ledger, in the order in which they reach it. With `replay` the ledger takes its
 * clock from the events and its random bits from the seed, so that the same file makes the same
 * journals with the same ids; without it, from the machine.
 */
export const firstEventsSchema = z.strictObject({
  schema: z.literal("evenly.events/1"),
  replay: z.strictObject({ seed: z.string().min(1) }).optional(),
  groups: z.array(groupSchema),
  events: z.array(firstEventSchema),
});

/** Version 2 adds remainders in turns, exchanges, and reversed write-offs. */
export const eventsSchema = firstEventsSchema.extend({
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
export type ExpenseDeleted = z.output<typeof expenseDeletedSchema>;
export type SettlementRecorded = z.output<typeof settlementRecordedSchema>;
export type SettlementReversed = z.output<typeof settlementReversedSchema>;
export type WriteOffRecorded = z.output<typeof writeOffRecordedSchema>;
export type WriteOffReversed = z.output<typeof writeOffReversedSchema>;
export type ExchangeRecorded = z.output<typeof exchangeRecordedSchema>;
export type ExchangeReversed = z.output<typeof exchangeReversedSchema>;
export type Event = z.output<typeof eventSchema>;
export type Group = z.output<typeof groupSchema>;
export type Events = z.output<typeof anyEventsSchema>;

export function encodeEvents(events: Events): string {
  return canonicalText(z.encode(anyEventsSchema, events));
}
