import type { Balances } from "@receipts/formats/ledger/balances.ts";
import type { Event } from "@receipts/formats/ledger/events.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { success } from "@receipts/formats/result.ts";
import type { SettleInput, WholeName } from "../input-types.ts";
import { readBalances } from "../reads/balances.ts";
import {
  formatGreedyPlanWarning,
  planSettlement,
  type PlannedPayment as Settlement,
} from "../reads/settle-up.ts";
import type { Database } from "../store/database.ts";
import { withinTransaction } from "../store/savepoints.ts";
import type { WriteOptions, WriteResult } from "../types.ts";
import type { OperationResult } from "./base/result.ts";
import { apiFailure } from "./base/result.ts";
import { getPersonName, type PersonList, splitPersonList } from "./input/name-list.ts";
import { parseDateInput } from "./input/parse-date.ts";
import { type ConvertedDebt, convertToSingleCurrency } from "./input/single-currency.ts";
import type { EntryContext, WriteContext } from "./write/record-entry.ts";
import { recordEntry } from "./write/record-entry.ts";

/**
 * Records the payments that settle a group, or only those made by the selected members. With rates, debts in other
 * currencies are first converted to one currency.
 */
export function settleGroup(
  database: Database,
  { group, by, rates, date }: SettleInput<string | WholeName>,
  writeOptions: WriteOptions,
): Promise<OperationResult<WriteResult>> {
  return recordEntry(database, group, writeOptions, async (context) => {
    const day = parseDateInput(date, context);
    if (!day.ok) return day;
    const report = await readBalances(
      withinTransaction(context.session),
      undefined,
      context.group.id,
    );
    const balances = report.groups[0]?.balances ?? [];
    const conversion =
      rates === undefined
        ? success({ convertedDebts: [], balances })
        : convertToSingleCurrency(balances, rates);
    if (!conversion.ok) return conversion;
    const { convertedDebts, balances: openBalances } = conversion.value;
    const payers = resolvePayers(by, context);
    if (!payers.ok) return payers;
    const warnIfPartial = (currency: string) => {
      if (by !== undefined) context.warn?.(formatGreedyPlanWarning(context.group.name, currency));
    };
    const payments = planPayments(openBalances, warnIfPartial).filter(
      ({ from }) => payers.value?.has(from) ?? true,
    );
    if (convertedDebts.length + payments.length === 0) {
      return apiFailure("all_even", `nothing to settle in ${context.group.name}`);
    }
    const eventContext = { context, date: day.value, into: rates?.into ?? "" };
    return success([
      ...(await Promise.all(
        convertedDebts.map((each, index) => buildConversionEvent(each, index, eventContext)),
      )),
      ...(await Promise.all(
        payments.map((each, index) => buildPaymentEvent(each, index, eventContext)),
      )),
    ]);
  });
}

type Payment = Settlement & { readonly currency: string };

function planPayments(
  openBalances: Balances["groups"][number]["balances"],
  onGreedyPlan: (currency: string) => void,
): readonly Payment[] {
  return [...Map.groupBy(openBalances, ({ currency }) => currency)].flatMap(
    ([currency, balances]) => {
      const { method, parts } = planSettlement(balances);
      if (method === "greedy") onGreedyPlan(currency);
      return parts.flatMap(({ payments }) => payments.map((payment) => ({ ...payment, currency })));
    },
  );
}

/** Returns the ids of the selected payers, or undefined for all. */
function resolvePayers(
  by: PersonList<WholeName> | undefined,
  context: EntryContext,
): OperationResult<ReadonlySet<string> | undefined> {
  if (by === undefined) return success(undefined);
  const people = splitPersonList(by, context);
  if (!people.ok) return people;
  const ids = new Set<string>();
  for (const person of people.value) {
    const match = context.findMember(getPersonName(person));
    if (!match.ok) return match;
    ids.add(match.value.id);
  }
  return success(ids);
}

type SettleEventContext = {
  readonly context: WriteContext;
  readonly date: string;
  readonly into: string;
};

/** Returns an exchange, or a write-off if the debt converts to less than one minor unit. */
async function buildConversionEvent(
  { from, to, amount, rate, convertedMinor }: ConvertedDebt,
  index: number,
  { context, date, into }: SettleEventContext,
): Promise<Event> {
  const header = await context.createEventHeader(`turned ${index}`);
  const id = await context.newId(`turned ${index}`);
  if (convertedMinor > 0n) {
    return {
      type: "exchange.recorded",
      ...header,
      exchange: id,
      from,
      to,
      date,
      amount,
      into,
      rate,
    };
  }
  return {
    type: "write_off.recorded",
    ...header,
    writeOff: id,
    debtor: from,
    creditor: to,
    date,
    amount,
  };
}

async function buildPaymentEvent(
  { from, to, currency, minor }: Payment,
  index: number,
  { context, date }: SettleEventContext,
): Promise<Event> {
  return {
    type: "settlement.recorded",
    ...(await context.createEventHeader(`payment ${index}`)),
    settlement: await context.newId(`payment ${index}`),
    from,
    to,
    date,
    amount: { currency, minor: toMinor(minor) },
  };
}
