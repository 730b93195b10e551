import { buildPostings, type FactEvent } from "../journal/build-postings.ts";
import { isExpense } from "../verbs/revise.ts";
import type { Entry } from "./splitwise-entry.ts";
import { plainWord } from "./splitwise-words.ts";

/** The fields by which a row is compared with an entry. */
export type Content = {
  readonly kind: Entry["kind"];
  readonly day: string;
  /** Only expenses have one. */
  readonly title: string;
  /** What a title is compared by: its plain words, or else the two members. */
  readonly subject: string;
  readonly currency: string;
  /** Negative for a refund. */
  readonly cost: bigint;
  readonly payers: string;
  /** What each member paid minus their share. Zeros are left out. */
  readonly nets: readonly Net[];
  /** Two contents move the same money if they have one of these keys in common. */
  readonly moneyKeys: readonly string[];
};

export type Net = { readonly member: string; readonly currency: string; readonly minor: bigint };

const kinds = {
  "expense.created": "expense",
  "expense.amended": "expense",
  "settlement.recorded": "payment",
  "write_off.recorded": "forgiven",
  "exchange.recorded": "exchange",
} as const;

export function contentOf(event: FactEvent): Content {
  const nets = netsOf(event);
  const { currency, minor: cost } = isExpense(event) ? event.total : event.amount;
  // Release 0.2.0 imported a refund as an expense with the same net amounts, so the sign is not compared.
  const total = `${currency} ${sizeOf(cost)}`;
  const moved = nets.map((net) => `${net.member} ${net.currency} ${net.minor}`).sort();
  // Either side of an exchange can come first.
  const netKey = `${event.type === "exchange.recorded" ? "" : total} ${moved}`;
  const common = { kind: kinds[event.type], day: event.date, currency, cost, nets };
  if (!isExpense(event)) {
    const [from, to] = "debtor" in event ? [event.debtor, event.creditor] : [event.from, event.to];
    return { ...common, title: "", subject: `${from} ${to}`, payers: from, moneyKeys: [netKey] };
  }
  const { title, paidBy, split } = event;
  const paid = paidBy.map(({ member, minor }) => `${member} ${sizeOf(minor)}`).sort();
  // Fractional shares are rounded by the expense's id, so they are also compared before rounding.
  const weights =
    split.mode === "shares" ? split.shares.map((it) => `${it.member} ${it.weight}`) : [];
  return {
    ...common,
    title: title.normalize("NFC").replaceAll(/\s+/g, " ").trim(),
    subject: plainWord(title),
    payers: `${paidBy.map(({ member }) => member).sort()}`,
    moneyKeys: weights.length === 0 ? [netKey] : [`${total} ${paid} by ${weights.sort()}`, netKey],
  };
}

/** Returns keys of which two equal contents have at least one in common. */
export function keysOf({ kind, day, title, moneyKeys }: Content): readonly string[] {
  return moneyKeys.map((money) => JSON.stringify([kind, day, title, money]));
}

export function isSameMoney(one: Content, other: Content): boolean {
  return one.moneyKeys.some((key) => other.moneyKeys.includes(key));
}

export function isSame(one: Content, other: Content): boolean {
  const isSameHead = one.kind === other.kind && one.day === other.day && one.title === other.title;
  return isSameHead && isSameMoney(one, other);
}

export function sizeOf(amount: bigint): bigint {
  return amount < 0n ? -amount : amount;
}

function netsOf(event: FactEvent): readonly Net[] {
  const lines = buildPostings(event);
  const nets = new Map<string, Net>();
  for (const { member, currency, amount } of lines.ok ? lines.value : []) {
    const key = `${member} ${currency}`;
    nets.set(key, { member, currency, minor: (nets.get(key)?.minor ?? 0n) + amount });
  }
  return [...nets.values()].filter(({ minor }) => minor !== 0n);
}
