import type { Event } from "@receipts/formats/ledger/events.ts";
import { eventSchema } from "@receipts/formats/ledger/events.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { convert } from "../money/convert.ts";
import { exponentOf } from "../money/currency.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import type { RowProblem } from "./import-problem.ts";
import type { Entry, Part, Transfer } from "./splitwise-entry.ts";

/** The group, members and id source for the events of an imported file. */
export type Context = {
  readonly group: string;
  /** In the order of the file's people. */
  readonly members: readonly { readonly id: string }[];
  readonly newId: () => string;
  /** Whether remainders rotate among members, which `evenly.events/1` cannot express. */
  readonly inTurns?: boolean;
};

/** Returns the events for a row: one, or one per payment. */
export function eventsOf(entry: Entry, context: Context): Outcome<readonly Event[], RowProblem> {
  const events: Event[] = [];
  for (const told of toldOf(entry, context)) {
    // Through the schema, so that an imported event is no looser than one in a file.
    const decoded = eventSchema.safeParse(told);
    if (!decoded.success) return refused({ row: entry.row, code: "title" });
    events.push(decoded.data);
  }
  return done(events);
}

function toldOf(entry: Entry, context: Context): readonly unknown[] {
  const { day: date, currency } = entry;
  const { group, members, newId } = context;
  const idOf = (person: number) => members[person]?.id;
  const fact = () => ({ id: newId(), at: `${date}T00:00:00.000Z`, group });
  const amountOf = ({ amount }: Pick<Transfer, "amount">) => {
    return { date, amount: { currency, minor: amount.toString() } };
  };
  switch (entry.kind) {
    case "payment":
      return entry.transfers.map((transfer) => ({
        type: "settlement.recorded",
        ...fact(),
        settlement: newId(),
        from: idOf(transfer.from),
        to: idOf(transfer.to),
        ...amountOf(transfer),
      }));
    case "forgiven":
      return entry.transfers.map((transfer) => ({
        type: "write_off.recorded",
        ...fact(),
        writeOff: newId(),
        debtor: idOf(transfer.from),
        creditor: idOf(transfer.to),
        ...amountOf(transfer),
      }));
    case "exchange":
      return [
        {
          type: "exchange.recorded",
          ...fact(),
          exchange: newId(),
          from: idOf(entry.from),
          to: idOf(entry.to),
          ...amountOf(entry),
          into: entry.into,
          rate: rateOf(entry),
        },
      ];
    case "expense":
      return [expenseOf(entry, { ...context, fact, date })];
  }
}

function expenseOf(
  { title, currency, cost, paid, used, shares }: Extract<Entry, { readonly kind: "expense" }>,
  {
    members,
    newId,
    inTurns = false,
    fact,
    date,
  }: Context & { readonly fact: () => object; readonly date: string },
) {
  const parts = (all: readonly Part[], field: "minor" | "weight") =>
    all.map(({ person, amount }) => ({ member: members[person]?.id, [field]: amount.toString() }));
  return {
    type: "expense.created",
    ...fact(),
    expense: newId(),
    version: 1,
    date,
    // A cell may span lines, but a title may not.
    title: title.replaceAll(/[\t\r\n]+/g, " "),
    total: { currency, minor: cost.toString() },
    paidBy: parts(paid, "minor"),
    split:
      inTurns && shares !== undefined
        ? { mode: "shares", shares: parts(shares, "weight"), remainder: "in_turns" }
        : { mode: "exact", amounts: parts(used, "minor") },
  };
}

/** Returns the shortest decimal rate that converts `amount` to exactly `worth`. */
function rateOf({
  currency,
  amount,
  into,
  worth,
}: Extract<Entry, { readonly kind: "exchange" }>): string | undefined {
  const [from = 0n, to = 0n] = [exponentOf(currency), exponentOf(into)];
  for (let places = 0n; places <= 30n; places += 1n) {
    const scale = 10n ** places;
    const whole = amount * 10n ** to;
    const rate = (worth * 10n ** from * scale + whole / 2n) / whole;
    const digits = rate.toString().padStart(Number(places) + 1, "0");
    const at = digits.length - Number(places);
    const text = places === 0n ? digits : `${digits.slice(0, at)}.${digits.slice(at)}`;
    const converted = convert({ currency, minor: toMinor(amount) }, into, text);
    if (converted.ok && converted.value.minor === worth) return text;
  }
  return undefined;
}
