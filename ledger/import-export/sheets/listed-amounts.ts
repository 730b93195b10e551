import { getCurrencyCodes } from "../../money/symbols.ts";
import type { Bill } from "../bill.ts";
import { billDigits } from "../bills.ts";
import { absAmount } from "../entry-content.ts";
import type { Person } from "../matching/match-people.ts";
import { parseCell, showsAmount } from "./computed-columns.ts";
import { conjunctions, toPlainText } from "./sheet-names.ts";

// Reads a cell that lists people with their amounts, such as "Ann: 10.00; Bea: 50.00" or "10 € Ann and 50 € Bea".

/** `member` is undefined for a name that is not a member's. The amount is a number as it was written, without a sign. */
type ListedAmount = { readonly member: string | undefined; readonly amount: string };

/** Matches `1,234.50` or `1 234,50` as one number. */
const numberPattern = String.raw`\d+(?:[.,'’]\d+| \d{3}(?!\d))*`;

/** A letter of a script that separates its words. Such a letter beside a name makes it a part of another word. */
const spacedLetter = String.raw`[\p{Ll}\p{M}]`;

/** Returns a function that reads such a cell. It returns an empty list for any other text. */
export function createAmountListParser(
  people: readonly Person[],
): (text: string) => readonly ListedAmount[] {
  const parts = people.flatMap(({ id, name }) =>
    name.split(/\s+/).map((part) => ({ id, name: part })),
  );
  const ids = new Map([...parts, ...people].map(({ id, name }) => [toPlainText(name), id]));
  const names = [...ids.keys()]
    .filter((name) => /\p{L}/u.test(name))
    .sort((one, other) => other.length - one.length)
    .map((name) => name.replaceAll(/[\\^$.*+?()[\]{}|/]/g, String.raw`\$&`));
  const namePattern = `(?<!${spacedLetter})(?:${names.join("|") || "(?!)"})(?!${spacedLetter})`;
  // Japanese has no spaces around its conjunction, as in `葵100円と花子200円`.
  const wordPattern = String.raw`(?:(?!${namePattern}|と)[\p{L}\p{M}])+`;
  const tokenPattern = new RegExp(`${namePattern}|${numberPattern}|${wordPattern}`, "gu");
  const isAmount = (token: string) => /^\d/.test(token) && !ids.has(token);
  const isFiller = (token: string) =>
    !ids.has(token) && (conjunctions.has(token) || getCurrencyCodes(token).length > 0);
  return (text) => {
    const tokens = (toPlainText(text).match(tokenPattern) ?? []).filter((each) => !isFiller(each));
    const startsWithAmount = isAmount(tokens[0] ?? "");
    const alternates = tokens.every(
      (token, index) => isAmount(token) === (startsWithAmount === (index % 2 === 0)),
    );
    if (!alternates || tokens.length % 2 === 1) return [];
    const amounts = tokens.filter(isAmount);
    return tokens
      .filter((token) => !isAmount(token))
      .map((name, index) => ({ member: ids.get(name), amount: amounts[index] ?? "" }));
  };
}

/**
 * Returns whether the list in `cell` can describe a bill's shares. A single number must be a part of the total or a
 * percentage, unlike the card in "Ann 4821" or the date in "Bea 03.05.2026".
 */
export function canBeShares(list: readonly ListedAmount[], { total }: Bill, cell: string): boolean {
  if (list.length > 1 || toPlainText(cell).includes("%")) return true;
  const fits = (value: bigint) => value <= absAmount(total) || value === 100n * 10n ** billDigits;
  return list.some(({ amount }) => parseCell(amount).some(fits));
}

/** Returns whether a list gives all sharers of a bill the same number, or their equal shares, with or without the payer's. */
export function agreesWithEqualSplit(
  list: readonly ListedAmount[],
  { total, currency, payers, sharers }: Bill,
  cell: string,
): boolean {
  const charged = list.filter(({ amount }) => /[1-9]/.test(amount));
  const unlisted = sharers.filter(({ name }) => charged.every(({ member }) => member !== name));
  if (charged.length + unlisted.length !== sharers.length) return false;
  if (unlisted.length === 0 && new Set(charged.map(({ amount }) => amount)).size === 1) return true;
  const whole = toPlainText(cell).includes("%") ? 100n * 10n ** billDigits : absAmount(total);
  const share = whole / BigInt(sharers.length);
  return (
    unlisted.every(({ name }) => name === payers[0]?.name) &&
    charged.every(({ amount }) => showsAmount({ text: amount, amount: share, currency }))
  );
}
