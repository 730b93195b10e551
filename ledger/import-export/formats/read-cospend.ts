import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { ParsedTable, TableRow } from "@receipts/formats/tables/find-table.ts";
import { getCurrencyExponent } from "../../money/currency.ts";
import type { ImportProblem, RowProblem } from "../import-problem.ts";
import { hasHeaders, parseBillNumber } from "../named-columns.ts";
import { normalizeLabel } from "../normalize-label.ts";
import type { ImportHints, ParsedExport } from "../parsed-export.ts";
import { defaultWeight, isBillsHeader, type MemberWeights, readBills } from "./read-ihatemoney.ts";

// Cospend (github.com/julien-nc/cospend-nc, `getJsonProject` and `getBalance`) exports several tables in one file. All
// amounts are in the project's main currency, which is named only if the project has further currencies. Older exports
// start with the bills, like IHateMoney's.

const sectionHeaders = {
  members: ["name", "weight", "active", "color"],
  categories: ["categoryname", "categoryid", "icon", "color"],
  paymentModes: ["paymentmodename", "paymentmodeid", "icon", "color"],
  currencies: ["currencyname", "exchange_rate"],
} as const;

type SectionName = keyof typeof sectionHeaders | "bills";
type Section = Pick<ParsedTable, "heading" | "row"> & { readonly rows: TableRow[] };

export function isCospendHeader(cells: readonly string[]): boolean {
  return hasHeaders(cells, sectionHeaders.members) || isBillsHeader(cells);
}

/** Reads a Cospend project, or IHateMoney's bills, which have no further tables. */
export function readCospend(
  table: ParsedTable,
  hints: ImportHints,
): Result<ParsedExport, ImportProblem> {
  const sections = splitSections(table);
  if (!sections.ok) return failure({ code: "rows", rows: [sections.error] });
  const bills = sections.value.get("bills");
  if (bills === undefined)
    return failure({ code: "missing_column", app: "Cospend", row: table.row, column: "owers" });
  const memberSection = sections.value.get("members");
  const members = memberSection && parseMembers(memberSection);
  if (members?.ok === false) return failure({ code: "rows", rows: [members.error] });
  const currency = findMainCurrency(sections.value.get("currencies")) ?? hints.currency;
  return readBills({ ...table, ...bills }, { ...hints, currency }, members?.value);
}

/** Splits a file at its headers. It does not rely on the blank lines, which a spreadsheet may drop or add. */
function splitSections(table: ParsedTable): Result<ReadonlyMap<SectionName, Section>, RowProblem> {
  const sections = new Map<SectionName, Section>();
  let current: { readonly name: SectionName; readonly section: Section } | undefined;
  for (const { row, cells } of [{ row: table.row, cells: table.heading }, ...table.rows]) {
    const width = cells.findLastIndex((cell) => cell.trim() !== "") + 1;
    const name = getSectionName(cells);
    if (name !== undefined && !sections.has(name)) {
      const heading = cells.slice(0, width).map((cell) => cell.trim());
      current = { name, section: { row, heading, rows: [] } };
      sections.set(name, current.section);
      continue;
    }
    if (current === undefined || name !== undefined) return failure({ row, code: "section" });
    const { heading, rows } = current.section;
    // In the tables that do not affect balances, the second cell is an id or a rate. Anything else starts a new table.
    const isLookupTable = current.name !== "bills" && current.name !== "members";
    if (isLookupTable && (width > heading.length || !/\d/.test(cells[1] ?? "")))
      return failure({ row, code: "section" });
    // `findTable` fitted the rows to the first header, so later tables may have lost their empty last cells.
    const length = Math.max(width, heading.length);
    const isFirst = current.section.row === table.row;
    rows.push({ row, cells: isFirst ? cells : Array.from({ length }, (_, at) => cells[at] ?? "") });
  }
  return success(sections);
}

function getSectionName(cells: readonly string[]): SectionName | undefined {
  const labels = new Set(cells.map((cell) => cell.trim().toLowerCase()));
  if (labels.has("owers") && isBillsHeader(cells)) return "bills";
  const names = ["members", "categories", "paymentModes", "currencies"] as const;
  return names.find((name) => sectionHeaders[name].every((header) => labels.has(header)));
}

function parseMembers({ heading, rows }: Section): Result<MemberWeights, RowProblem> {
  const labels = heading.map(normalizeLabel);
  const members: [string, bigint][] = [];
  for (const { row, cells } of rows) {
    if (cells.length !== heading.length)
      return failure({ row, code: "cells", found: cells.length, expected: heading.length });
    const getText = (column: string) => (cells[labels.indexOf(column)] ?? "").trim().normalize();
    const text = getText("weight");
    // No weight has a thousands separator.
    const weight = parseBillNumber(row, text, text.includes(",") ? "," : ".");
    if (!weight.ok || weight.value < 0n) return failure({ row, code: "weight", text });
    members.push([getText("name"), weight.value || defaultWeight]);
  }
  return success(members);
}

/** Returns the first currency, whose name is free text, if it is a currency code. */
function findMainCurrency(section: Section | undefined): string | undefined {
  const code = section?.rows[0]?.cells[0]?.trim().toUpperCase() ?? "";
  return getCurrencyExponent(code) === undefined ? undefined : code;
}
