import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { ParsedTable, TableRow } from "@receipts/formats/tables/find-table.ts";
import { getCurrencyExponent } from "../money/currency.ts";
import { currencySymbols } from "../money/symbols.ts";
import type { Bill } from "./bill.ts";
import { billDigits, billsToExport } from "./bills.ts";
import { absAmount } from "./entry-content.ts";
import type { ImportNote, ImportProblem } from "./import-problem.ts";
import { parseRows, type RowCells } from "./named-columns.ts";
import type { ImportHints, ParsedExport } from "./read-splitwise.ts";
import { headerLabels, normalizeLabel, paymentLabels } from "./splitwise-labels.ts";

// A plain sheet lists expenses with their payers, and does not say who shares them. Here they are split equally among
// the payers. An import into a group splits them again with `splitSheet`.

/** The headers that people give each column, in lower case. */
const sheetLabels = {
  date: [...headerLabels.date, ..."day,when,日付".split(",")],
  description: [
    ...headerLabels.description,
    ..."what,item,title,expense,details,内容,項目,品目".split(","),
  ],
  amount: [
    ...headerLabels.cost,
    ..."amount,price,total,betrag,montant,importe,importo,valor,金額".split(","),
  ],
  payer:
    "payer,paid by,paidby,who paid,who,bezahlt von,payé par,pagado por,pagato da,pago por,支払者,支払った人".split(
      ",",
    ),
  currency: [...headerLabels.currency, "通貨"],
  category: [...headerLabels.category, "カテゴリ"],
  note: "note,notes,comment,comments,remark,remarks,memo,メモ,備考".split(","),
};

const columns = {
  app: "spreadsheet",
  date: "date",
  numbers: ["amount"],
  required: ["description", "payer"],
  optional: ["currency", "category", "note"],
};

/** Returns whether a row has the required headers of a sheet, and no unknown one. */
export function isSheetHeader(cells: readonly string[]): boolean {
  const isKnown = (cell: string) =>
    cell === "" || Object.hasOwn(sheetLabels, parseHeader(cell).name);
  return hasSheetColumns(cells) && cells.every(isKnown);
}

export function hasSheetColumns(cells: readonly string[]): boolean {
  const names = cells.map((cell) => parseHeader(cell).name);
  return [columns.date, ...columns.numbers, ...columns.required].every((it) => names.includes(it));
}

/** Reads a sheet with a date, a description, an amount and a payer in each row. */
export function readSheet(
  table: ParsedTable,
  hints: ImportHints,
): Result<ParsedExport, ImportProblem> {
  const headers = table.heading.map(parseHeader);
  const heading = headers.map(({ name }) => name);
  const amountIndex = heading.indexOf("amount");
  const totalRow = table.rows.slice(-1).find((row) => isTotalRow(row, heading));
  const units = new Map<number, readonly string[]>();
  const rows = table.rows
    .filter((each) => each !== totalRow)
    .map(({ row, cells }) => {
      const amount = splitAmountCell(cells[amountIndex] ?? "");
      units.set(row, [...amount.units, headers[amountIndex]?.unit ?? ""]);
      // Some programs omit the empty cells at the end of a row.
      const padded = [...cells, ...heading.slice(cells.length).map(() => "")];
      return { row, cells: padded.with(amountIndex, amount.number) };
    });
  const payers = new Map<string, string>();
  const notes: ImportNote[] = totalRow ? [{ code: "skipped_total", row: totalRow.row }] : [];
  const parsed = parseRows(
    { ...table, heading, rows },
    { columns, dates: hints.dates },
    (cells) => {
      if (mayBeRepayment(cells)) notes.push({ code: "possible_repayment", row: cells.row });
      const currency = findCurrency(cells, units.get(cells.row) ?? [], hints.currency);
      return parseBill(cells, currency, payers);
    },
  );
  if (!parsed.ok) return parsed;
  const bills = parsed.value.flatMap((row) => (row.ok ? [row.value] : []));
  if (bills.some(({ currency }) => currency === "")) return failure({ code: "no_currency" });
  if (bills.filter(({ total }) => total < 0n).length * 2 > bills.length)
    return failure({ code: "negative_sheet" });
  if (payers.size > payersMax) return failure({ code: "many_payers", max: payersMax });
  const names = [...payers.values()].filter((name) => name !== "");
  const sharers = names.map((name) => ({ name, weight: 1n }));
  const file = billsToExport(
    parsed.value.map((row) => (row.ok ? success({ ...row.value, sharers }) : row)),
    names,
  );
  return file.ok ? success({ ...file.value, isComplete: false, sheet: bills, notes }) : file;
}

/** Every payer shares every row, so a sheet with more payers is rejected. Its column probably holds something else. */
const payersMax = 100;

/** Returns a known column's name, or else the header itself. `unit` is the currency in a header such as `Amount (€)`. */
function parseHeader(header: string): { readonly name: string; readonly unit: string } {
  const words = normalizeLabel(header.normalize("NFKC").replaceAll(/[-_?:()[\]]/g, " ")).split(" ");
  const [name] =
    Object.entries(sheetLabels).find(([, labels]) => labels.includes(words.join(" "))) ?? [];
  if (name !== undefined) return { name, unit: "" };
  const [label = "", unit = "", ...rest] = words.filter((word) => word !== "in");
  const isAmount =
    sheetLabels.amount.includes(label) && rest.length === 0 && getCodes(unit).length > 0;
  return isAmount ? { name: "amount", unit } : { name: header, unit: "" };
}

/** Returns whether a row has a label such as "Total" as its only text besides the amount. */
function isTotalRow({ cells }: TableRow, heading: readonly string[]): boolean {
  const texts = cells.filter((_, index) => !["amount", "currency"].includes(heading[index] ?? ""));
  return /^(?:(?:grand )?total[es]?|sum|summe|gesamt|合計):?$/.test(normalizeLabel(texts.join("")));
}

/** Separates a number from the currency codes and symbols around it. */
function splitAmountCell(cell: string): {
  readonly number: string;
  readonly units: readonly string[];
} {
  const units: string[] = [];
  // In 12€50, the symbol is also the decimal mark.
  const text = cell.replace(
    /(?<=\d) ?([\p{L}\p{Sc}]+) ?(\d+)/u,
    (all, unit: string, cents: string) => (getCodes(unit).length > 0 ? `.${cents} ${unit}` : all),
  );
  const number = text.replaceAll(/[\p{L}\p{Sc}]+/gu, (word) => {
    if (getCodes(word).length === 0 && !/\p{Sc}/u.test(word)) return word;
    units.push(word);
    return "";
  });
  return { number, units };
}

/** Returns the currencies that a code or a symbol can stand for. */
function getCodes(unit: string): readonly string[] {
  const key = unit.normalize("NFKC").toUpperCase();
  return currencySymbols.get(key)?.codes ?? (getCurrencyExponent(key) === undefined ? [] : [key]);
}

/** Returns the one currency that fits a row's codes and symbols, or else `fallback` if it fits, or else "". */
function findCurrency(
  { row, getText, reject }: RowCells,
  amountUnits: readonly string[],
  fallback = "",
): string {
  const units = [...amountUnits, getText("currency")].filter((unit) => unit !== "");
  const [first = [fallback], ...others] = units.map(getCodes);
  const codes = first.filter((code) => others.every((each) => each.includes(code)));
  if (codes.length === 1) return codes[0] ?? "";
  if (codes.length === 0 || (fallback !== "" && !codes.includes(fallback)))
    reject({ row, code: "sheet_currency", text: units.join(" ") });
  return fallback;
}

/** Parses a row. `payers` collects the first spelling of each name, because people vary the case or add a period. */
function parseBill(
  { row, day, getText, parseNumber, reject }: RowCells,
  currency: string,
  payers: Map<string, string>,
): Bill {
  const key = normalizeLabel(getText("payer")).replace(/[.。]$/, "");
  const name = payers.get(key) ?? getText("payer");
  payers.set(key, name);
  const text = getText("amount");
  const exponent = getCurrencyExponent(currency);
  const isGrouped = exponent === 0n && /^-?[1-9]\d{0,2}[.,]\d{3}$/.test(text.normalize("NFKC"));
  const total = parseNumber(isGrouped ? text.replace(/[.,，]/, "") : text);
  // Beside 12.50, 1.200 would be read as 1.20, and no other cell of a sheet can show that this is wrong.
  const isReadAsDecimal =
    /^\D*[1-9]\d{0,2}[.,]\d{3}\D*$/.test(text) && absAmount(total) < 1000n * 10n ** billDigits;
  if (isReadAsDecimal && exponent !== 3n) reject({ row, code: "amount_unclear", text });
  const title = getText("description") || "Expense";
  return {
    row,
    day,
    title,
    isPayment: false,
    currency,
    total,
    payers: [{ name, weight: 1n }],
    sharers: [],
  };
}

function mayBeRepayment({ getText }: RowCells): boolean {
  const [title = "", category = "", payer] = ["description", "category", "payer"].map((column) =>
    normalizeLabel(getText(column)),
  );
  return (
    paymentLabels.has(category) ||
    title.startsWith(`${payer} paid `) ||
    /\b(?:repay|repaid|reimburs|settle|(?:pay|paid) ?(?:\S+ )?back)|精算|返済/.test(
      `${title} ${category}`,
    )
  );
}
