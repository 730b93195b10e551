import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { ParsedTable } from "@receipts/formats/tables/find-table.ts";
import type { Bill } from "../bill.ts";
import { billDigits, billsToExport } from "../bills.ts";
import type { ImportNote, ImportProblem, RowProblem } from "../import-problem.ts";
import { hasHeaders, parseRows, type RowCells } from "../named-columns.ts";
import { normalizeLabel } from "../normalize-label.ts";
import type { ImportHints, ParsedExport } from "../parsed-export.ts";

// IHateMoney (github.com/spiral-project/ihatemoney, `get_pretty_bills` and `full_balance`) divides each bill among its
// owers by their weights, but exports a weight only for the payer. Cospend and MoneyBuster extend the same layout.

const columns = {
  app: "IHateMoney or Cospend",
  date: "date",
  numbers: ["amount", "payer_weight"],
  writesDecimalPoint: true,
  required: ["what", "payer_name", "owers"],
  optional: [
    ...["bill_type", "currency", "categoryid", "deleted", "timestamp", "payer_active", "comment"],
    ...["repeat", "repeatfreq", "repeatallactive", "repeatuntil", "paymentmode", "paymentmodeid"],
  ],
};

export const defaultWeight = 10n ** billDigits;
const billTypes = ["Expense", "Reimbursement"];
const cospendPaymentCategory = "-11";
/** The title of the dummy bills with which older versions of Cospend list the members. */
const cospendMemberTitle = "deleteMeIfYouWant";
/** IHateMoney's code for a project without a currency. */
const noCurrency = "XXX";

/** A project's members with their weights. */
export type MemberWeights = readonly (readonly [name: string, weight: bigint])[];

type BillRow = Omit<Bill, "payers" | "sharers"> & {
  readonly payer: string;
  readonly payerWeight: bigint;
  readonly owers: readonly string[];
  readonly isDeleted: boolean;
};

export function isBillsHeader(cells: readonly string[]): boolean {
  return hasHeaders(cells, ["what", "payer_name", "owers"]);
}

/** Reads a table of bills. `members` is Cospend's table of members, if the file has one. */
export function readBills(
  table: ParsedTable,
  hints: ImportHints,
  members?: MemberWeights,
): Result<ParsedExport, ImportProblem> {
  const parsed = parseRows(table, { columns, dates: hints.dates }, (cells) =>
    parseBillRow(cells, hints.currency),
  );
  if (!parsed.ok) return parsed;
  const rows = parsed.value.flatMap((row) => (row.ok ? [row.value] : []));
  if (rows.some(({ currency }) => currency === noCurrency)) return failure({ code: "no_currency" });
  const weights = new Map(members ?? rows.map(({ payer, payerWeight }) => [payer, payerWeight]));
  const nameWithComma = [...weights.keys()].find((name) => name.includes(","));
  if (nameWithComma !== undefined) return failure({ code: "comma_in_name", name: nameWithComma });
  const bills = parsed.value.map((row) =>
    row.ok ? toBill(row.value, weights, members !== undefined) : row,
  );
  const file = billsToExport(
    bills,
    members?.map(([name]) => name),
  );
  if (!file.ok) return file;
  const sharedRows = rows.filter(({ total, owers }) => total !== 0n && owers.length > 1);
  const names = [...new Set(sharedRows.flatMap(({ owers }) => owers))].filter(
    (name) => !weights.has(name),
  );
  if (names.length > 0 && [...weights.values()].some((weight) => weight !== defaultWeight))
    return failure({ code: "unknown_weights", names });
  const notes: ImportNote[] = [];
  if (names.length > 0) notes.push({ code: "assumed_weights", names });
  if (file.value.sums.length > 1) notes.push({ code: "not_converted" });
  const deletedDays = rows.flatMap(({ isDeleted, day }) => (isDeleted ? day : []));
  return success({ ...file.value, notes, deletedDays });
}

function parseBillRow(cells: RowCells, defaultCurrency = noCurrency): BillRow {
  const { row, day, parseNumber, reject } = cells;
  // IHateMoney keeps spreadsheets from reading text as a formula with an apostrophe.
  const getText = (column: string) => cells.getText(column).replace(/^'(?=[=+\-@])/, "");
  const getChoice = (column: string, known: readonly string[]) => {
    const text = getText(column);
    const choice = known.find((value) => normalizeLabel(value) === normalizeLabel(text));
    if (text !== "" && choice === undefined)
      reject({ row, code: "cell_value", column, text, known });
    return choice;
  };
  const title = getText("what");
  const amount = parseNumber(getText("amount"));
  const isDeleted = getChoice("deleted", ["0", "1"]) === "1";
  const currency = getText("currency").toUpperCase() || noCurrency;
  const payerWeight = parseNumber(getText("payer_weight"));
  if (payerWeight < 0n) reject({ row, code: "weight", text: getText("payer_weight") });
  return {
    row,
    day,
    title,
    isDeleted,
    isPayment:
      getChoice("bill_type", billTypes) === "Reimbursement" ||
      getText("categoryid") === cospendPaymentCategory,
    currency: currency === noCurrency ? defaultCurrency : currency,
    total: isDeleted || title === cospendMemberTitle ? 0n : amount,
    payer: getText("payer_name"),
    // Cospend counts a weight of 0 as 1, and IHateMoney does not allow it.
    payerWeight: payerWeight || defaultWeight,
    // MoneyBuster writes a comma after every name.
    owers: getText("owers")
      .replace(/,$/, "")
      .split(",")
      .map((name) => name.trim()),
  };
}

function toBill(
  { payer, payerWeight, owers, ...common }: BillRow,
  weights: ReadonlyMap<string, bigint>,
  listsAllMembers: boolean,
): Result<Bill, RowProblem> {
  const { row } = common;
  const name = [payer, ...owers].find((each) => listsAllMembers && !weights.has(each));
  if (name !== undefined) return failure({ row, code: "unknown_member", name });
  if (weights.get(payer) !== payerWeight) return failure({ row, code: "two_weights", name: payer });
  return success({
    ...common,
    payers: [{ name: payer, weight: 1n }],
    sharers: owers.map((ower) => ({ name: ower, weight: weights.get(ower) ?? defaultWeight })),
  });
}
