import type { Balances } from "@receipts/formats/ledger/balances.ts";
import type { Event } from "@receipts/formats/ledger/events.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { failed } from "../api/result.ts";
import { done } from "../outcome.ts";
import { readBalances } from "../reads/balances.ts";
import { type Payment as Settlement, settleUp } from "../reads/settle-up.ts";
import type { Database } from "../store/database.ts";
import { within } from "../store/within.ts";
import type { Result, SettleInput, WriteOptions, WriteResult } from "../types.ts";
import { commas } from "./name-list.ts";
import { inOneCurrency, type Turned } from "./one-currency.ts";
import { readDay } from "./read-day.ts";
import type { WriteContext } from "./record-entry.ts";
import { recordEntry } from "./record-entry.ts";

/**
 * Writes down the payments after which a group is even, or those of them that some members made. With rates,
 * debts in other currencies first turn into debts in one.
 */
export function settleGroup(
  database: Database,
  { group, by, rates, date }: SettleInput,
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  return recordEntry(database, group, writing, async (context) => {
    const day = readDay(date, context);
    if (!day.ok) return day;
    const read = await readBalances(within(context.session), undefined, context.group.id);
    const balances = read.groups[0]?.balances ?? [];
    const turning =
      rates === undefined ? done({ turned: [], balances }) : inOneCurrency(balances, rates);
    if (!turning.ok) return turning;
    const { turned, balances: open } = turning.value;
    const payers = payersAmong(by, context);
    if (!payers.ok) return payers;
    const payments = paymentsFor(open).filter(({ from }) => payers.value?.has(from) ?? true);
    if (turned.length + payments.length === 0) {
      return failed("all_even", `nothing to settle in ${context.group.name}`);
    }
    const when = { context, date: day.value, into: rates?.into ?? "" };
    return done([
      ...(await Promise.all(turned.map((each, at) => turnedEvent(each, at, when)))),
      ...(await Promise.all(payments.map((each, at) => paidEvent(each, at, when)))),
    ]);
  });
}

type Payment = Settlement & { readonly currency: string };

function paymentsFor(open: Balances["groups"][number]["balances"]): readonly Payment[] {
  return [...Map.groupBy(open, ({ currency }) => currency)].flatMap(([currency, balances]) =>
    settleUp(balances).parts.flatMap(({ payments }) =>
      payments.map((payment) => ({ ...payment, currency })),
    ),
  );
}

/** Returns the ids of the selected payers, or undefined for all. */
function payersAmong(
  by: SettleInput["by"],
  { find }: WriteContext,
): Result<ReadonlySet<string> | undefined> {
  if (by === undefined) return done(undefined);
  const ids = new Set<string>();
  for (const name of (typeof by === "string" ? [by] : by).flatMap((text) => text.split(commas))) {
    const found = find(name);
    if (!found.ok) return found;
    ids.add(found.value.id);
  }
  return done(ids);
}

type When = { readonly context: WriteContext; readonly date: string; readonly into: string };

/** Returns an exchange, or a write-off if the debt converts to less than one minor unit. */
async function turnedEvent(
  { from, to, amount, rate, worth }: Turned,
  at: number,
  { context, date, into }: When,
): Promise<Event> {
  const fact = await context.fact(`turned ${at}`);
  const id = await context.newId(`turned ${at}`);
  if (worth > 0n) {
    return { type: "exchange.recorded", ...fact, exchange: id, from, to, date, amount, into, rate };
  }
  return {
    type: "write_off.recorded",
    ...fact,
    writeOff: id,
    debtor: from,
    creditor: to,
    date,
    amount,
  };
}

async function paidEvent(
  { from, to, currency, minor }: Payment,
  at: number,
  { context, date }: When,
): Promise<Event> {
  return {
    type: "settlement.recorded",
    ...(await context.fact(`payment ${at}`)),
    settlement: await context.newId(`payment ${at}`),
    from,
    to,
    date,
    amount: { currency, minor: toMinor(minor) },
  };
}
