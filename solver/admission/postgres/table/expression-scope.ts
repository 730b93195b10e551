import { type CatalogColumn, quoteIdentifier } from "./catalog.ts";

// The names that an expression of the rules can use.

export type CheckedTable = {
  readonly name: string;
  readonly sql: string;
  readonly columns: readonly CatalogColumn[];
  readonly balance: CatalogColumn;
  readonly scale: number;
};

/** The columns of `admitted` that a condition can read. */
export const admittedNames = ["input", "operation"] as const;

type AdmittedName = (typeof admittedNames)[number];

/** SQL for the operation's input, as `jsonb`, and for its name. */
export type AdmittedValues = Readonly<Record<AdmittedName, string>>;

/** An expression of the rules, and the columns of `admitted` that it needs. */
export type ScopedExpression = {
  readonly sql: string;
  readonly reads?: readonly AdmittedName[];
};

/** Stands for an operation in SQL that is only planned. The planner would drop the code that depends on a constant. */
const unknownValues = { input: "(select null::jsonb)", operation: "(select null::text)" };

/**
 * Puts an expression in parentheses, within which the table's name refers to the row `a`. The expression reads the operation
 * as `admitted.input` and `admitted.operation`. It can write `input` alone unless a column has that name.
 */
export function enclose(
  { sql, reads = [] }: ScopedExpression,
  table: CheckedTable,
  values: AdmittedValues = unknownValues,
): string {
  const enclosed = nameRow(sql, table);
  if (reads.length === 0) return enclosed;
  const shadows = reads.flatMap((name) => {
    if (hasColumn(table, name)) return [`a.${name}`];
    // This makes the bare name ambiguous, or a mistaken `operation = admitted.operation` would always be true.
    return name === "operation" ? ["null as operation", "null as operation"] : [];
  });
  const inner =
    shadows.length > 0 ? `(select ${enclosed} from (select ${shadows}) as yichus_row)` : enclosed;
  const items = reads.map((name) => `${values[name]} as ${name}`);
  return `(select ${inner} from (select ${items}) as admitted)`;
}

export function hasColumn({ columns }: CheckedTable, name: string): boolean {
  return columns.some((column) => column.name === name);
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
