import { getCurrencyExponent } from "../../money/currency.ts";
import { type ExpenseEvent, isExpense } from "../../operations/revise.ts";
import type { Bill } from "../bill.ts";
import { billDigits } from "../bills.ts";
import {
  type EntryContent,
  getEntryContent,
  isSameContent,
  normalizeTitle,
} from "../entry-content.ts";
import type { StoredEntry } from "../matching/stored-entries.ts";
import { normalizeLabel } from "../normalize-label.ts";
import { getSharers, isEvenlySplit } from "./keep-edits.ts";

/** An imported expense, with the members among whom it was split when it was last imported. */
export type EarlierImport = { readonly entry: StoredEntry; readonly sharers: readonly string[] };

type Fields = {
  /** The date, and the description in lower case. */
  readonly dayAndTitle: string;
  readonly spelling: string;
  readonly payer: string;
  readonly total: string;
  readonly sharers: string;
  readonly isForEveryone: boolean;
};

/** Returns whether an expense was split as a row without sharers would have been. */
type EveryoneTest = (earlier: EarlierImport, day: string) => boolean;

/** The fields that tell apart the rows with one date and description, from the closest agreement to none. */
const passes: readonly (readonly (keyof Fields)[])[] = [
  ["payer", "total", "spelling", "sharers"],
  ["payer", "total", "spelling", "isForEveryone"],
  ["payer", "total"],
  ["payer"],
  ["total"],
  [],
];

/**
 * Pairs a sheet's rows with the expenses that were imported under their date and description, each at most once. The
 * bills refer to members by id. `entries` may include some that were added by hand, and that a row then matched.
 */
export function pairEarlierImports(
  bills: readonly Bill[],
  entries: readonly StoredEntry[],
  isForEveryone: EveryoneTest,
): ReadonlyMap<Bill, EarlierImport> {
  const pairs = new Map<Bill, EarlierImport>();
  const paired = new Set<StoredEntry>();
  const candidates = entries.flatMap((entry) =>
    findRowVersions(entry).map((version) => readEarlierImport(entry, version, isForEveryone)),
  );
  if (candidates.length === 0) return pairs;
  const rows = bills
    .filter(({ isPayment, total }) => !isPayment && total !== 0n)
    .map((bill) => ({ bill, fields: getBillFields(bill) }));
  for (const names of passes) {
    const getKey = ({ fields }: { readonly fields: Fields }) =>
      [fields.dayAndTitle, ...names.map((name) => fields[name])].join("\n");
    const newestFirst = Map.groupBy(candidates.toReversed(), getKey);
    for (const row of rows.filter(({ bill }) => !pairs.has(bill))) {
      const queue = newestFirst.get(getKey(row));
      let earlier = queue?.pop();
      while (earlier !== undefined && paired.has(earlier.entry)) earlier = queue?.pop();
      if (earlier === undefined) continue;
      pairs.set(row.bill, earlier);
      paired.add(earlier.entry);
    }
  }
  return pairs;
}

type RowVersion = { readonly content: EntryContent; readonly expense: ExpenseEvent };

/**
 * Returns the version of an expense that an import wrote. If no import wrote one, its row may equal any version with
 * an equal split, and the latest comes first.
 */
function findRowVersions({
  thread,
  versions,
  isImported,
  importedEvent,
}: StoredEntry): readonly RowVersion[] {
  const expenses = thread.map(({ event }) => event).filter(isExpense);
  const addExpense = (content: EntryContent) => {
    const expense = expenses.find((event) => isSameContent(getEntryContent(event), content));
    return expense === undefined ? [] : [{ content, expense }];
  };
  if (isImported || importedEvent !== undefined) return versions.slice(0, 1).flatMap(addExpense);
  return versions
    .flatMap(addExpense)
    .filter(({ expense }) => isEvenlySplit(expense))
    .reverse();
}

function readEarlierImport(
  entry: StoredEntry,
  { content, expense }: RowVersion,
  isForEveryone: EveryoneTest,
): EarlierImport & { readonly fields: Fields } {
  const { day, title, payers, cost, currency } = content;
  const sharers = getSharers(expense);
  const total = cost * 10n ** (billDigits - (getCurrencyExponent(currency) ?? 0n));
  const fields = {
    dayAndTitle: `${day} ${normalizeLabel(title)}`,
    spelling: title,
    payer: payers,
    total: `${total} ${currency}`,
    sharers: sharers.join(),
    isForEveryone: isForEveryone({ entry, sharers }, day),
  };
  return { entry, sharers, fields };
}

function getBillFields({ day, title, payers, total, currency, sharers }: Bill): Fields {
  const joinIds = (parts: Bill["payers"]) => `${parts.map(({ name }) => name).sort()}`;
  return {
    dayAndTitle: `${day} ${normalizeLabel(title)}`,
    spelling: normalizeTitle(title),
    payer: joinIds(payers),
    total: `${total} ${currency}`,
    sharers: joinIds(sharers),
    isForEveryone: sharers.length === 0,
  };
}
