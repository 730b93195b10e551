import { buildPostings, type PostingEvent } from "../journal/build-postings.ts";
import { isExpense } from "../operations/revise.ts";
import type { ImportEntry } from "./import-entry.ts";
import { normalizeLabel } from "./normalize-label.ts";

/** The fields by which a row of an imported file is compared with an entry in the ledger. */
export type EntryContent = {
  readonly kind: ImportEntry["kind"];
  readonly day: string;
  /** The title of an expense. It is empty for other kinds of entry. */
  readonly title: string;
  /** The text used for fuzzy matching: an expense's normalized title, or the two members of any other entry. */
  readonly subject: string;
  readonly currency: string;
  /** Negative for a refund. */
  readonly cost: bigint;
  /** The ids of the paying members, joined into one string for comparison. */
  readonly payers: string;
  /** What each member paid minus their share. Zeros are left out. */
  readonly nets: readonly NetAmount[];
  /** Strings that encode the entry's amounts, most exact first. Two entries have the same amounts if they share at least one key. */
  readonly amountKeys: readonly string[];
};

export type NetAmount = {
  readonly member: string;
  readonly currency: string;
  readonly minor: bigint;
};

const entryKindByEventType = {
  "expense.created": "expense",
  "expense.amended": "expense",
  "settlement.recorded": "payment",
  "write_off.recorded": "forgiven",
  "exchange.recorded": "exchange",
} as const;

export function getEntryContent(event: PostingEvent): EntryContent {
  const nets = getNetAmounts(event);
  const { currency, minor: cost } = isExpense(event) ? event.total : event.amount;
  // Release 0.2.0 imported a refund as an expense with the same net amounts, so the sign of the cost is not compared.
  const total = `${currency} ${absAmount(cost)}`;
  const movements = nets.map((net) => `${net.member} ${net.currency} ${net.minor}`).sort();
  // An exchange's key omits the total, because either of its two currencies can be listed first.
  const netKey = `${event.type === "exchange.recorded" ? "" : total} ${movements}`;
  const common = { kind: entryKindByEventType[event.type], day: event.date, currency, cost, nets };
  if (!isExpense(event)) {
    const [from, to] = "debtor" in event ? [event.debtor, event.creditor] : [event.from, event.to];
    return { ...common, title: "", subject: `${from} ${to}`, payers: from, amountKeys: [netKey] };
  }
  const { title, paidBy, split } = event;
  const paid = paidBy.map(({ member, minor }) => `${member} ${absAmount(minor)}`).sort();
  // The expense's id decides how fractional shares are rounded, so the unrounded weights are compared as well.
  const weights =
    split.mode === "shares" ? split.shares.map((it) => `${it.member} ${it.weight}`) : [];
  return {
    ...common,
    title: normalizeTitle(title),
    subject: normalizeLabel(title),
    payers: `${paidBy.map(({ member }) => member).sort()}`,
    amountKeys: weights.length === 0 ? [netKey] : [`${total} ${paid} by ${weights.sort()}`, netKey],
  };
}

export function normalizeTitle(title: string): string {
  return title.normalize("NFC").replaceAll(/\s+/g, " ").trim();
}

/** Returns lookup keys. Two entries with equal content have at least one key in common. */
export function getContentKeys({ kind, day, title, amountKeys }: EntryContent): readonly string[] {
  return amountKeys.map((amountKey) => JSON.stringify([kind, day, title, amountKey]));
}

/** Returns whether two entries have the same amounts and, if both are split by weights, the same weights. */
export function hasSameShares(one: EntryContent, other: EntryContent): boolean {
  const [oneExact = "", otherExact = ""] = [one.amountKeys[0], other.amountKeys[0]];
  return other.amountKeys.includes(oneExact) || one.amountKeys.includes(otherExact);
}

export function isSameContent(one: EntryContent, other: EntryContent): boolean {
  const isSameHeader =
    one.kind === other.kind && one.day === other.day && one.title === other.title;
  return isSameHeader && hasSameAmounts(one, other);
}

export function absAmount(amount: bigint): bigint {
  return amount < 0n ? -amount : amount;
}

function hasSameAmounts(one: EntryContent, other: EntryContent): boolean {
  return one.amountKeys.some((key) => other.amountKeys.includes(key));
}

function getNetAmounts(event: PostingEvent): readonly NetAmount[] {
  const postings = buildPostings(event);
  const nets = new Map<string, NetAmount>();
  for (const { member, currency, amount } of postings.ok ? postings.value : []) {
    const key = `${member} ${currency}`;
    nets.set(key, { member, currency, minor: (nets.get(key)?.minor ?? 0n) + amount });
  }
  return [...nets.values()].filter(({ minor }) => minor !== 0n);
}
