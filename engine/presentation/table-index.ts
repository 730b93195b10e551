import { escapePointerToken } from "@receipts/formats/json/json-pointer.ts";
import { type CsvDialect, parseCsv } from "../results/csv.ts";
import {
  getField,
  getValueText,
  isNested,
  isObjectOfValues,
  isRecordList,
  listKeys,
  readJsonAt,
} from "../results/json-records.ts";

/** Finds the cells of CSV, a JSON list of records or a JSON object of values by name. */
export type TableIndex = {
  /** The first value of each row. */
  readonly rowNames: readonly string[];
  readonly columns: readonly string[];
  readonly decimalMark?: CsvDialect["decimalMark"];
  /** Returns the cells of a column, or undefined unless exactly one column has that name. */
  readonly readColumn: (column: string) => readonly string[] | undefined;
  /** Returns the pointer of a cell, or undefined if the table has no such column. */
  readonly locate: (row: number, column: string) => string | undefined;
};

/** A message only counts further rows, columns or values. */
export const listedNamesMax = 12;

export function indexCsv(name: string, bytes: Uint8Array, csv: CsvDialect | undefined): TableIndex {
  const [columns = [], ...rows] = parseCsv(name, bytes, csv);
  return {
    rowNames: rows.map(([firstCell = ""]) => firstCell),
    columns,
    decimalMark: csv?.decimalMark,
    readColumn(column) {
      const [index, ...others] = findNames(columns, column);
      if (index === undefined || others.length > 0) return undefined;
      return rows.map((cells) => cells[index] ?? "");
    },
    locate(row, column) {
      const found = findName(columns, column);
      if (found === undefined) return undefined;
      return `/${row}/${escapePointerToken(found === column ? column : found.trim())}`;
    },
  };
}

export function indexJson(name: string, bytes: Uint8Array, at: string): TableIndex | undefined {
  const table = readJsonAt(name, bytes, at);
  if (isObjectOfValues(table)) {
    const rowNames = listKeys(name, bytes, at);
    // The column `name` has only keys, which no pointer can select.
    const locate = (row: number, column: string) =>
      column === "value" ? `${at}/${escapePointerToken(rowNames[row] ?? "")}` : undefined;
    const cells = new Map([
      ["name", rowNames],
      ["value", rowNames.map((key) => getValueText(table[key]))],
    ]);
    return { rowNames, columns: ["value"], readColumn: (column) => cells.get(column), locate };
  }
  if (!isRecordList(table)) return undefined;
  const columns = listKeys(name, bytes, at);
  const readColumn = (column: string) => {
    const key = findName(columns, column) ?? column;
    const values = table.map((record) => getField(record, key));
    if (values.every((value) => value === undefined)) return undefined;
    return values.map((value) => (isNested(value) ? "" : getValueText(value)));
  };
  return {
    rowNames: readColumn(columns[0] ?? "") ?? table.map(() => ""),
    columns,
    readColumn,
    locate(row, column) {
      const found = findName(columns, column);
      if (found !== undefined) return `${at}/${row}/${escapePointerToken(found)}`;
      return column.startsWith("/") ? `${at}/${row}${column}` : undefined;
    },
  };
}

/** Returns the indexes of a name. Its Unicode form and the spaces around it matter only if it occurs exactly as it is given. */
export function findNames(names: readonly string[], name: string): readonly number[] {
  const isExact = names.includes(name);
  const matches = (each = "") =>
    isExact ? each === name : normalizeName(each) === normalizeName(name);
  return [...names.keys()].filter((index) => matches(names[index]));
}

export function normalizeName(name: string): string {
  return name.trim().normalize();
}

export function formatNames(names: readonly string[], total = names.length): string {
  const listed = names.slice(0, listedNamesMax);
  return listed.join(", ") + (total > listed.length ? ` … (${total} in total)` : "");
}

function findName(names: readonly string[], name: string): string | undefined {
  return names[findNames(names, name)[0] ?? -1];
}
