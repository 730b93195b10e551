import { type CatalogColumn, quoteIdentifier } from "./catalog.ts";

// The names that an expression of the rules can use.

export type CheckedTable = {
  readonly name: string;
  readonly sql: string;
  readonly columns: readonly CatalogColumn[];
  readonly balance: CatalogColumn;
  readonly scale: number;
};

/**
 * Puts an expression in parentheses, within which the table's name refers to the row `a`. `input` is SQL for the operation's
 * input. The expression reads it as `admitted.input`, or as `input` unless a column has that name.
 */
export function enclose(sql: string, table: CheckedTable, input?: string): string {
  const enclosed = nameRow(sql, table);
  if (input === undefined) return enclosed;
  const inner = hasInputColumn(table)
    ? `(select ${enclosed} from (select a.input) as yichus_row)`
    : enclosed;
  return `(select ${inner} from (select ${input} as input) as admitted)`;
}

export function hasInputColumn({ columns }: CheckedTable): boolean {
  return columns.some(({ name }) => name === "input");
}

function nameRow(sql: string, { name, columns }: CheckedTable): string {
  // The line break ends a comment in the expression.
  const enclosed = `(${sql}\n)`;
  const text = sql.toLowerCase().replaceAll(/["\s]/g, "");
  const contains = (word: string) => text.includes(word.toLowerCase().replaceAll(/["\s]/g, ""));
  if (name === "a" || !contains(`${name}.`)) return enclosed;
  const items = columns
    .filter((column) => column.may.select && contains(column.name))
    .map((column) => `a.${quoteIdentifier(column.name)}`);
  return `(select ${enclosed} from (select ${items.join(", ")}) as ${quoteIdentifier(name)})`;
}
