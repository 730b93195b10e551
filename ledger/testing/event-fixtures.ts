import type {
  Event,
  EventsFile,
  ExchangeRecorded,
  ExpenseAmended,
  ExpenseCreated,
} from "@receipts/formats/ledger/events.ts";
import type { MemberAmount } from "@receipts/formats/ledger/ledger-values.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import type { IdsAndClock } from "../journal/ids-and-clock.ts";
import { createIdsAndClock } from "../journal/ids-and-clock.ts";
import { seededBits } from "../journal/uuidv7.ts";

/** Builds a test id that is easy to recognize: `id("a1")` ends in a1. */
export function id(suffix: string): string {
  return `01990000-0000-7000-8000-${suffix.padStart(12, "0")}`;
}

export const GROUP = id("90");
export const ANN = id("a");
export const BEA = id("b");
export const CAL = id("c");

const FIXED_TIMESTAMP = "2026-10-03T09:12:00.000Z";

/** Returns a repeatable id source and clock: the clock is frozen, and the ids derive from the seed. */
export function testIdsAndClock(seed: string): IdsAndClock {
  return createIdsAndClock(() => Date.parse(FIXED_TIMESTAMP), seededBits(seed));
}

/** Builds an events file with one group of three members and the given events. */
export function eventsFile(...events: readonly Event[]): EventsFile {
  const members = [
    { id: ANN, name: "Ann" },
    { id: BEA, name: "Bea" },
    { id: CAL, name: "Cal" },
  ];
  return {
    schema: "evenly.events/1",
    replay: { seed: "test" },
    groups: [{ id: GROUP, name: "Test group", members }],
    events: [...events],
  };
}

type ExpenseOptions = {
  readonly event: string;
  readonly expense: string;
  readonly minor: bigint;
  readonly version?: number;
  readonly currency?: string;
  readonly payer?: string;
  readonly among?: readonly string[];
};

/** Builds an expense, by default paid by Ann and shared by all three members. Version 2 and up is an amendment. */
export function expense(options: ExpenseOptions): ExpenseCreated | ExpenseAmended {
  const { version = 1, currency = "EUR", payer = ANN, among = [ANN, BEA, CAL] } = options;
  const content = {
    id: options.event,
    at: FIXED_TIMESTAMP,
    group: GROUP,
    expense: options.expense,
    date: "2026-10-03",
    title: "Supper",
    total: { currency, minor: toMinor(options.minor) },
    paidBy: [memberAmount(payer, options.minor)],
    split: { mode: "equal" as const, among: [...among] },
  };
  return version === 1
    ? { type: "expense.created", version, ...content }
    : { type: "expense.amended", version, ...content };
}

export function deletion(event: string, expenseId: string, version: number): Event {
  return {
    type: "expense.deleted",
    id: event,
    at: FIXED_TIMESTAMP,
    group: GROUP,
    expense: expenseId,
    version,
  };
}

type TransferOptions = {
  readonly event: string;
  readonly minor: bigint;
  readonly currency?: string;
};

/** Builds a payment from Bea to Ann. */
export function settlement(settlementId: string, options: TransferOptions): Event {
  return {
    type: "settlement.recorded",
    id: options.event,
    at: FIXED_TIMESTAMP,
    group: GROUP,
    settlement: settlementId,
    from: BEA,
    to: ANN,
    date: "2026-10-05",
    amount: { currency: options.currency ?? "EUR", minor: toMinor(options.minor) },
  };
}

export function settlementReversal(event: string, settlementId: string): Event {
  return {
    type: "settlement.reversed",
    id: event,
    at: FIXED_TIMESTAMP,
    group: GROUP,
    settlement: settlementId,
  };
}

/** Builds a write-off in which Ann forgives Bea's debt. */
export function writeOff(writeOffId: string, options: TransferOptions): Event {
  return {
    type: "write_off.recorded",
    id: options.event,
    at: FIXED_TIMESTAMP,
    group: GROUP,
    writeOff: writeOffId,
    debtor: BEA,
    creditor: ANN,
    date: "2026-10-06",
    amount: { currency: options.currency ?? "EUR", minor: toMinor(options.minor) },
  };
}

/** Builds the reversal of a write-off, which restores Bea's debt. */
export function writeOffReversal(event: string, writeOffId: string): Event {
  return {
    type: "write_off.reversed",
    id: event,
    at: FIXED_TIMESTAMP,
    group: GROUP,
    writeOff: writeOffId,
  };
}

type ExchangeOptions = TransferOptions & { readonly into: string; readonly rate?: string };

/** Builds an exchange in which Bea gives Ann money and receives its value in another currency. */
export function exchange(exchangeId: string, options: ExchangeOptions): ExchangeRecorded {
  return {
    type: "exchange.recorded",
    id: options.event,
    at: FIXED_TIMESTAMP,
    group: GROUP,
    exchange: exchangeId,
    from: BEA,
    to: ANN,
    date: "2026-10-07",
    amount: { currency: options.currency ?? "JPY", minor: toMinor(options.minor) },
    into: options.into,
    rate: options.rate ?? "0.58",
  };
}

export function exchangeReversal(event: string, exchangeId: string): Event {
  return {
    type: "exchange.reversed",
    id: event,
    at: FIXED_TIMESTAMP,
    group: GROUP,
    exchange: exchangeId,
  };
}

export function memberAmount(member: string, minor: bigint): MemberAmount {
  return { member, minor: toMinor(minor) };
}
