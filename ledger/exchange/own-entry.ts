import { decimalText } from "@receipts/formats/ledger/minor.ts";
import { exponentOf } from "../money/currency.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import type { RowProblem } from "./import-problem.ts";
import type { Entry, Line, Part, Transfer } from "./splitwise-entry.ts";
import { scaled, sumOf, transfersOf } from "./splitwise-entry.ts";
import { plainWord } from "./splitwise-words.ts";

// The columns that our tables add to Splitwise's layout.

/** Net amounts alone do not show the payer's share. */
export const payersHeading = "Paid by";

/** The last column, so that the members' columns keep the positions that they had without it. */
export const idHeading = "Entry ID";

/** The category of each kind of entry. */
export const categories = {
  expense: "Expense",
  payment: "Payment",
  forgiven: "Forgiven",
  exchange: "Exchange",
} as const satisfies Record<Entry["kind"], string>;

/** Returns one name, or each with its part: `Ann 5.00, Bea 7.00`. */
export function payersText(
  paid: readonly { readonly name: string; readonly minor: bigint }[],
  exponent: bigint,
): string {
  const [only, ...more] = paid;
  if (only !== undefined && more.length === 0) return only.name;
  return paid.map(({ name, minor }) => `${name} ${decimalText(minor, exponent)}`).join(", ");
}

/** Returns the title of an exchange: `2000 JPY for 1160.00 INR`. */
export function exchangeText(amount: string, worth: string): string {
  return `${amount} for ${worth}`;
}

/** Reads a row of a table that evenly exported, except an exchange. */
export function ownEntryOf(
  line: Line,
  people: readonly string[],
): Outcome<Entry | undefined, RowProblem> {
  const { row, id, day, description: title, currency, category, digits, exponent, net } = line;
  const sum = sumOf(net);
  if (sum !== 0n) {
    return refused({ row, code: "not_zero", sum: decimalText(sum, digits), currency });
  }
  const head = { row, id, day, title, currency };
  const kind = plainWord(category);
  if (kind === plainWord(categories.payment)) {
    return done({ ...head, kind: "payment", transfers: transfersOf(line) });
  }
  if (kind === plainWord(categories.forgiven)) {
    return done({ ...head, kind: "forgiven", transfers: transfersOf(line) });
  }
  const unit = 10n ** (digits - exponent);
  const { cost } = line;
  if (cost === undefined) return refused({ row, code: "amount", text: "" });
  const names = people.map(plainWord);
  const paid = payersOf(plainWord(line.paidBy), { people: names, cost, digits });
  if (paid === undefined) return refused({ row, code: "payers", text: line.paidBy });
  const used = people.map((_, person) => ({
    person,
    amount: amountOf(paid, person) - amountOf(net, person),
  }));
  const fraction = [...paid, ...used].find(({ amount }) => amount % unit !== 0n);
  if (fraction !== undefined) {
    return refused({ row, code: "amount", text: decimalText(fraction.amount, digits) });
  }
  const whole = (parts: readonly Part[]) =>
    parts
      .filter(({ amount }) => amount !== 0n)
      .map(({ person, amount }) => ({ person, amount: amount / unit }));
  return done({
    ...head,
    kind: "expense",
    cost: cost / unit,
    paid: whole(paid),
    used: whole(used),
  });
}

function amountOf(parts: readonly Part[], person: number): bigint {
  return parts.find((part) => part.person === person)?.amount ?? 0n;
}

type Payers = {
  readonly people: readonly string[];
  readonly cost: bigint;
  readonly digits: bigint;
};

/**
 * Finds who paid what; names are compared as plain words. A name may have commas and digits in it: the parts are
 * those that add up to the cost.
 */
function payersOf(text: string, { people, cost, digits }: Payers): readonly Part[] | undefined {
  const only = people.indexOf(text);
  if (only !== -1) return [{ person: only, amount: cost }];
  const from = (at: number): readonly (readonly Part[])[] => {
    if (at > text.length) return [[]];
    return people.flatMap((name, person) => {
      if (!text.startsWith(`${name} `, at)) return [];
      const start = at + name.length + 1;
      const number = /-?\d+(?:\.\d+)?(?=, |$)/y;
      number.lastIndex = start;
      const found = number.exec(text)?.[0];
      const amount = found === undefined ? undefined : scaled(found, digits);
      if (found === undefined || amount === undefined) return [];
      return from(start + found.length + 2).map((rest) => [{ person, amount }, ...rest]);
    });
  };
  return from(0).find((parts) => sumOf(parts) === cost);
}

export function isExchange({ category }: Line): boolean {
  return plainWord(category) === plainWord(categories.exchange);
}

/** Reads the exchanges of a table. Each has two rows with the same id, one for each currency. */
export function exchangesOf(lines: readonly Line[]): readonly Outcome<Entry, RowProblem>[] {
  const outcomes: Outcome<Entry, RowProblem>[] = [];
  const unpaired: Line[] = [];
  for (const line of lines) {
    const at = unpaired.findIndex((other) => isOtherSide(other, line));
    const [first] = at === -1 ? [] : unpaired.splice(at, 1);
    if (first === undefined) unpaired.push(line);
    else outcomes.push(exchangeOf(first, line));
  }
  return [...outcomes, ...unpaired.map(olderExchangeOf)];
}

function isOtherSide(one: Line, other: Line): boolean {
  if (one.currency === other.currency || one.id !== other.id) return false;
  return one.id !== undefined || (one.day === other.day && one.description === other.description);
}

function exchangeOf(first: Line, second: Line): Outcome<Entry, RowProblem> {
  const { row, id, day, description: title, currency } = first;
  const [there, back] = [onlyTransferOf(first), onlyTransferOf(second)];
  if (there === undefined || back?.from !== there.to || back.to !== there.from) {
    return refused({ row, code: "exchange_side" });
  }
  const received = { into: second.currency, worth: back.amount };
  return done({ row, id, day, title, currency, kind: "exchange", ...there, ...received });
}

/** Tables of release 0.2.0 have no ids, and one row per exchange with the other side in its title. */
function olderExchangeOf(line: Line): Outcome<Entry, RowProblem> {
  const { row, day, description: title, currency } = line;
  const transfer = onlyTransferOf(line);
  const [, number = "", into = ""] = / for (\d+(?:\.\d+)?) ([A-Z]{3})$/.exec(title) ?? [];
  const exponent = exponentOf(into);
  const worth = exponent === undefined ? undefined : scaled(number, exponent);
  if (transfer === undefined || worth === undefined || into === currency || line.id !== undefined) {
    return refused({ row, code: "exchange_side" });
  }
  return done({ row, day, title, currency, kind: "exchange", ...transfer, into, worth });
}

function onlyTransferOf(line: Line): Transfer | undefined {
  return line.net.length === 2 && sumOf(line.net) === 0n ? transfersOf(line)[0] : undefined;
}
