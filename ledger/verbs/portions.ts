import type { Split } from "@receipts/formats/ledger/events.ts";
import type { MemberAmount } from "@receipts/formats/ledger/ledger-values.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { failed } from "../api/result.ts";
import { apportion } from "../money/apportion.ts";
import { done } from "../outcome.ts";
import type { Money, Result } from "../types.ts";
import { joined, type Named } from "./find-name.ts";
import { itemsOf } from "./name-list.ts";
import { readAnyAmount } from "./read-amount.ts";

/**
 * One item of a comma-separated list of payers or sharers: a name with an optional part.
 *
 *     Asha,Jonas          the same for each
 *     Asha=70,Jonas       70.00, and who has no amount shares the rest
 *     Asha=+5,Jonas       5.00 more than the others; =-5 is less
 *     Asha=2x,Jonas       two shares and one
 *     Asha=60%,Jonas=40%  per cent
 */
type Portion = { readonly who: Named; readonly part: Part | undefined };

type Part =
  | { readonly is: "amount" | "more"; readonly minor: bigint }
  | { readonly is: "shares"; readonly weight: bigint }
  | { readonly is: "percent"; readonly percent: string };

/** Finds a member by what somebody typed. */
export type Find = (name: string) => Result<Named>;

/** The mark of splits whose odd units go by turns. */
const inTurns = { remainder: "in_turns" } as const;

/** Reads how a total is shared. */
export function readSplit(
  text: string | readonly string[],
  { currency }: Money,
  find: Find,
): Result<Split> {
  const read = readPortions(text, currency, find);
  if (!read.ok) return read;
  const portions = read.value;
  const kinds = new Set(portions.map(({ part }) => part?.is));
  if (kinds.has("shares")) return byShares(portions);
  if (kinds.has("percent")) return byPercent(portions);
  return done(byAmount(portions));
}

/** An equal part for each of these. */
export function equalSplit(members: readonly Named[]): Split {
  return { mode: "equal", among: members.map(({ id }) => id), ...inTurns };
}

/** Parses who paid how much. Payers without an amount share the rest equally. */
export function readPayers(
  text: string | readonly string[],
  { currency, minor }: Money,
  find: Find,
): Result<MemberAmount[]> {
  const read = readPortions(text, currency, find);
  if (!read.ok) return read;
  const own = read.value.map(({ who, part }) => ({ who, part: asPaid(part) }));
  const odd = own.find(({ part }) => part === "none");
  if (odd !== undefined) {
    return failed(
      "payer",
      `${odd.who.name} is a payer, so only an amount is allowed: use ${odd.who.name}=12.34`,
    );
  }
  const paid = own.flatMap(({ who, part }) =>
    typeof part === "bigint" ? [{ member: who.id, minor: toMinor(part) }] : [],
  );
  const others = own.filter(({ part }) => part === undefined);
  if (others.length === 0) return done(paid);
  const rest = paid.reduce((left, each) => left - each.minor, minor);
  const shared = apportion(
    rest,
    others.map(({ who }) => ({ member: who.id, weight: 1n })),
  );
  const parts = shared.filter(({ amount }) => amount !== 0n || others.length === 1);
  return done([
    ...paid,
    ...parts.map(({ member, amount }) => ({ member, minor: toMinor(amount) })),
  ]);
}

/** Returns a payer's amount. Here `-20` is a refund, not an adjustment. */
function asPaid(part: Part | undefined): bigint | "none" | undefined {
  if (part === undefined) return undefined;
  return part.is === "amount" || part.is === "more" ? part.minor : "none";
}

function byShares(portions: readonly Portion[]): Result<Split> {
  const shares = portions.map(({ who, part }) => {
    if (part !== undefined && part.is !== "shares") return undefined;
    return { member: who.id, weight: part?.weight ?? 1n };
  });
  const known = shares.filter((share) => share !== undefined);
  if (known.length < shares.length) return mixed("shares", "Asha=2x,Jonas");
  return done({ mode: "shares", shares: known, ...inTurns });
}

function byPercent(portions: readonly Portion[]): Result<Split> {
  const percents = portions.flatMap(({ who, part }) =>
    part?.is === "percent" ? [{ member: who.id, percent: part.percent }] : [],
  );
  if (percents.length < portions.length) return mixed("a percentage", "Asha=60%,Jonas=40%");
  return done({ mode: "percent", percents, ...inTurns });
}

function mixed(kind: string, example: string): Result<never> {
  return failed("mixed_split", `if one member has ${kind}, all must: use the form ${example}`);
}

/** Builds an exact split if everyone has an amount. Otherwise the others share the rest, with their adjustments. */
function byAmount(portions: readonly Portion[]): Split {
  const amounts = portions.flatMap(({ who, part }) =>
    part?.is === "amount" || part?.is === "more"
      ? [{ member: who.id, minor: toMinor(part.minor) }]
      : [],
  );
  const sharing = portions.filter(({ part }) => part?.is !== "amount").map(({ who }) => who);
  if (sharing.length === 0) return { mode: "exact", amounts };
  if (amounts.length === 0) return equalSplit(sharing);
  const among = sharing.map(({ id }) => id);
  return { mode: "adjustments", among, adjustments: amounts, ...inTurns };
}

function readPortions(
  text: string | readonly string[],
  currency: string,
  find: Find,
): Result<readonly Portion[]> {
  const portions: Portion[] = [];
  for (const piece of piecesOf(typeof text === "string" ? [text] : text, find)) {
    const read = readPortion(piece, currency, find);
    if (!read.ok) return read;
    const { who } = read.value;
    if (portions.some((other) => other.who.id === who.id)) {
      return failed("named_twice", `${who.name} is named twice`);
    }
    portions.push(read.value);
  }
  return portions.length === 0 ? failed("nobody", "no members specified") : done(portions);
}

function piecesOf(texts: readonly string[], find: Find): readonly string[] {
  const members = {
    isName: (text: string) => isName(text, find),
    selects: (text: string) => {
      const found = find(text);
      // A guess at a misspelled name does not count.
      return found.ok && found.value.name.toLowerCase().includes(text.trim().toLowerCase());
    },
  };
  return texts.flatMap((text) => itemsOf(text, members));
}

function isName(text: string, find: Find): boolean {
  const found = find(text);
  return found.ok && found.value.name === text.trim();
}

function readPortion(piece: string, currency: string, find: Find): Result<Portion> {
  const [, name = piece, value] = isName(piece, find)
    ? []
    : (/^(.*)[=＝]([^=＝]*)$/s.exec(piece) ?? []);
  const found = find(name);
  if (!found.ok) return found;
  const who = found.value;
  if (value === undefined) return done({ who, part: undefined });
  const part = readPart(value.trim(), currency);
  return part.ok ? done({ who, part: part.value }) : part;
}

function readPart(typed: string, currency: string): Result<Part> {
  const text = typed.replaceAll(/[！-～]/g, (wide) => wide.normalize("NFKC"));
  const [, weight] = /^(\d{1,9})\s*[x×]$/i.exec(text) ?? [];
  if (weight !== undefined) return done({ is: "shares", weight: BigInt(weight) });
  const [, percent] = /^(\d{1,3}(?:[.,]\d{1,6})?)\s*%$/.exec(text) ?? [];
  if (percent !== undefined) return done({ is: "percent", percent: percent.replace(",", ".") });
  const amount = readAnyAmount(text.replace(/^\+/, ""), { currencies: [currency] });
  if (amount?.ok === false) return amount;
  if (amount?.value.currency === currency) {
    return done({ is: /^\D*[-+−]/.test(text) ? "more" : "amount", minor: amount.value.minor });
  }
  if (amount !== undefined) {
    return failed("amount", `${inMessage(typed)} is not in ${currency}, the currency of the total`);
  }
  const forms = joined([
    "an amount (12.34)",
    "an adjustment (+5)",
    "shares (2x)",
    "a percentage (60%)",
  ]);
  return failed("part", `${inMessage(text)} is not a valid split: the forms are ${forms}`);
}
