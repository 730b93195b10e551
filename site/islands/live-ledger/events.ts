import type { Split } from "@receipts/formats/ledger/events.ts";
import type { LedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";

/**
 * The values in one member's row of the expense form. `isIncluded` is whether the member takes part in an equal split.
 * `splitValue` is the member's amount, weight, percentage or adjustment, depending on the split mode.
 */
export type MemberEntry = {
  readonly member: string;
  readonly name: string;
  readonly paid: string;
  readonly isIncluded: boolean;
  readonly splitValue: string;
};

export type ExpenseDraft = {
  readonly title: string;
  readonly date: string;
  readonly currency: string;
  readonly mode: Split["mode"];
  readonly entries: readonly MemberEntry[];
};

/** A text that is not a valid amount in its currency. */
export type InvalidAmount = {
  readonly name: string;
  readonly text: string;
  readonly currency: string;
  readonly exponent: number;
};

/** The fields of an expense event. Amounts are minor units, as strings. */
export type ParsedExpense = {
  readonly date: string;
  readonly title: string;
  readonly total: { readonly currency: string; readonly minor: string };
  readonly paidBy: readonly { readonly member: string; readonly minor: string }[];
  readonly split: unknown;
};

type Currencies = LedgerSnapshot["currencies"];

/** Converts the form to an expense whose total is the sum of the payments. The ledger validates the split. */
export function parseExpense(
  draft: ExpenseDraft,
  currencies: Currencies,
): ParsedExpense | InvalidAmount {
  const { currency, entries } = draft;
  const parseAmount = createAmountParser(currency, currencies);
  const paidBy: { member: string; minor: string }[] = [];
  let total = 0n;
  for (const { member, name, paid } of entries) {
    if (paid.trim() === "") continue;
    const minor = parseAmount(name, paid);
    if (typeof minor !== "bigint") return minor;
    total += minor;
    paidBy.push({ member, minor: minor.toString() });
  }
  const split = parseSplit(draft, parseAmount);
  if ("exponent" in split) return split;
  const { date, title } = draft;
  return { date, title: title.trim(), total: { currency, minor: total.toString() }, paidBy, split };
}

type AmountParser = (name: string, text: string) => bigint | InvalidAmount;

function parseSplit(
  { mode, entries }: ExpenseDraft,
  parseAmount: AmountParser,
): object | InvalidAmount {
  const participants = entries.filter(({ isIncluded }) => isIncluded).map(({ member }) => member);
  const filledEntries = entries.filter(({ splitValue }) => splitValue.trim() !== "");
  switch (mode) {
    case "equal":
      return { mode, among: participants };
    case "shares":
      return {
        mode,
        shares: filledEntries.map(({ member, splitValue }) => ({
          member,
          weight: splitValue.trim(),
        })),
      };
    case "percent":
      return {
        mode,
        percents: filledEntries.map(({ member, splitValue }) => ({
          member,
          percent: splitValue.trim(),
        })),
      };
    case "exact":
    case "adjustments": {
      const parsedAmounts = filledEntries.map(({ member, name, splitValue }) => ({
        member,
        minor: parseAmount(name, splitValue),
      }));
      const memberAmounts: { member: string; minor: string }[] = [];
      for (const { member, minor } of parsedAmounts) {
        if (typeof minor !== "bigint") return minor;
        memberAmounts.push({ member, minor: minor.toString() });
      }
      return mode === "exact"
        ? { mode, amounts: memberAmounts }
        : { mode, among: participants, adjustments: memberAmounts };
    }
  }
}

function createAmountParser(currency: string, currencies: Currencies): AmountParser {
  const exponent = currencies.find((entry) => entry.currency === currency)?.exponent ?? 0;
  return (name, text) =>
    parseMinorUnits(text, exponent) ?? { name, text: text.trim(), currency, exponent };
}

/** Parses a decimal as minor units: `12.5` is 1250 with two decimals. Returns undefined for other text. */
export function parseMinorUnits(text: string, exponent: number): bigint | undefined {
  const match = /^(-?)(\d{1,18})(?:\.(\d+))?$/.exec(text.trim().replaceAll(/[,\s_]/g, ""));
  if (match === null) return undefined;
  const [, sign = "", integer = "", fraction = ""] = match;
  if (fraction.length > exponent) return undefined;
  return BigInt(`${sign}${integer}${fraction.padEnd(exponent, "0")}`);
}

/** Returns an events file with one group and these events. */
export function formatEventsFile(group: object, events: readonly object[]): string {
  return JSON.stringify({ schema: "evenly.events/1", groups: [group], events });
}

/** Returns a random UUID. `crypto.randomUUID` exists only on secure pages. */
export function createUuid(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40;
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  const hex = [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
