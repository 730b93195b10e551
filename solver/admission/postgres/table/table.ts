import { formatCount } from "@receipts/formats/text/plural.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { Rules } from "../../rules/rules.ts";
import { AdmissionError } from "../error.ts";
import type { QuerySession } from "../session.ts";
import type { AdmitterOptions } from "../types.ts";
import {
  type CatalogColumn,
  type CatalogRelation,
  findRelation,
  type Privilege,
  quoteIdentifier,
  splitQualifiedName,
} from "./catalog.ts";
import { getDecimalPlaces } from "./column-types.ts";
import { checkKeyColumns, listKeyColumnNames } from "./key-columns.ts";
import { createKeySql, type KeySql } from "./key-sql.ts";
import { prepareRowExpressions, type RowExpressions } from "./row-expressions.ts";

export type TableOptions = Pick<
  AdmitterOptions,
  "table" | "keyColumn" | "balanceColumn" | "scale"
> & {
  /** The schema and name that `table` was resolved to earlier. */
  readonly resolvedName?: readonly string[];
};

/** The user's table of balances, checked against the catalog. */
export type BalanceTable = {
  readonly schema: string;
  readonly name: string;
  /** The qualified name, as SQL. */
  readonly sql: string;
  readonly columns: readonly CatalogColumn[];
  /** The columns of the key, in the order of its parts. */
  readonly keyColumns: readonly CatalogColumn[];
  readonly key: KeySql;
  readonly balance: CatalogColumn;
  readonly versionColumn?: string | undefined;
  readonly scale: number;
  readonly rowExpressions: RowExpressions;
  /** Returns whether the key columns can store this key unchanged. */
  readonly canStore: (key: string) => boolean;
};

/** The highest level of access that a run needs. `create` includes `update`. */
export type TableAccess = "read" | "update" | "create";

/**
 * Checks that the table supports the requested access. Otherwise throws an `AdmissionError` with a one-sentence
 * message.
 */
export async function inspectTable(
  session: QuerySession,
  options: TableOptions,
  access: TableAccess,
  rules?: Rules,
): Promise<BalanceTable> {
  const relation =
    (await findRelation(session, options.resolvedName ?? [options.table])) ??
    (await findRelation(session, options.resolvedName ?? splitQualifiedName(options.table)));
  if (relation === undefined) {
    throw createSetupError(
      `The table ${quoteInput(options.table)} does not exist; names are case-sensitive, and a table outside the search path is written schema.table.`,
    );
  }
  const { schema, name } = relation;
  const sql = quoteIdentifier(schema, name);
  if (!relation.isTable)
    throw createSetupError(`${sql} is not a table; name the table that has the rows.`);
  const keyColumns = listKeyColumnNames(relation, options.keyColumn).map((each) =>
    requireColumn(relation, each),
  );
  const balance = requireColumn(relation, options.balanceColumn);
  const columns = [...keyColumns, balance];
  if (keyColumns.includes(balance))
    throw createSetupError("The key column and the balance column must differ.");
  if (new Set(columns).size < columns.length)
    throw createSetupError("A key column is named twice; name each one once.");
  const canStore = await checkKeyColumns(session, keyColumns, {
    table: sql,
    createsRows: access === "create",
  });
  checkKeyLength(keyColumns, rules);
  const scale = checkScale(balance, sql, options.scale);
  requirePrivilege("select", columns, sql);
  if (access !== "read") requirePrivilege("update", [balance], sql);
  if (access === "create") requirePrivilege("insert", columns, sql);
  await checkRewriteRules(session, sql, access === "create" || rules?.newKeys !== undefined);
  const checked = { name, sql, columns: relation.columns, balance, scale };
  const rowExpressions = await prepareRowExpressions(session, checked, rules);
  const key = createKeySql(keyColumns);
  return { ...checked, schema, keyColumns, key, rowExpressions, canStore };
}

export function requirePrivilege(
  privilege: Privilege,
  columns: readonly CatalogColumn[],
  table: string,
): void {
  const denied = columns
    .filter(({ may: hasPrivilege }) => !hasPrivilege[privilege])
    .map(({ name }) => quoteIdentifier(name));
  if (denied.length === 0) return;
  throw createSetupError(
    `This role lacks a privilege; the owner can run: grant ${privilege} (${denied.join(", ")}) on ${table} to ROLE.`,
  );
}

function requireColumn(
  { schema, name, columns }: CatalogRelation,
  columnName: string,
): CatalogColumn {
  const column = columns.find((each) => each.name === columnName);
  if (column !== undefined) return column;
  const names = columns.map((each) => quoteIdentifier(each.name)).join(", ");
  throw createSetupError(
    `${quoteIdentifier(schema, name)} has no column ${quoteInput(columnName)}, only ${names}.`,
  );
}

/** The server cannot rewrite the `with` queries that change the rows. In `ev_type`, 2 is UPDATE and 3 is INSERT. */
async function checkRewriteRules(
  session: QuerySession,
  table: string,
  createsRows: boolean,
): Promise<void> {
  const [rows] = await session({
    text: `select rulename::text from pg_rewrite
      where ev_class = $1::regclass and ev_type::text = any($2::text[]) and ev_enabled in ('O', 'A') order by 1`,
    values: [table, createsRows ? ["2", "3"] : ["2"]],
  });
  const name = rows?.[0]?.[0];
  if (typeof name !== "string") return;
  throw createSetupError(
    `${table} has the rewrite rule ${quoteIdentifier(name)}, which PostgreSQL cannot apply to the statements of yichus; replace it with a trigger or with "writes".`,
  );
}

function checkKeyLength(keyColumns: readonly CatalogColumn[], rules: Rules | undefined): void {
  if (rules === undefined || rules.keyLength === keyColumns.length) return;
  const names = keyColumns.map(({ name }) => name);
  throw createSetupError(
    `The keys in the rules have ${formatCount(rules.keyLength, "part")}, but the table's key has ${formatCount(names.length, "column")}; write them as "${names.join("/")}", or change --key-column (keyColumn).`,
  );
}

function checkScale(balance: CatalogColumn, table: string, scale: number | undefined): number {
  const column = `The balance column ${quoteIdentifier(balance.name)} of ${table}`;
  const decimalPlaces = getDecimalPlaces(balance);
  if (decimalPlaces === undefined) {
    throw createSetupError(
      `${column} has the type ${balance.cast}; use an integer or numeric column.`,
    );
  }
  if (decimalPlaces === "any") return scale ?? 0;
  if (scale === undefined && decimalPlaces > 0) {
    throw createSetupError(
      `${column} has ${decimalPlaces} decimal places; declare them with --scale ${decimalPlaces} (scale: ${decimalPlaces}).`,
    );
  }
  if ((scale ?? 0) > decimalPlaces) {
    throw createSetupError(
      `${column} has ${decimalPlaces} decimal places and would round a scale of ${scale ?? 0}; lower --scale (scale), and give amounts in the column's own unit.`,
    );
  }
  return scale ?? 0;
}

function createSetupError(message: string): AdmissionError {
  return new AdmissionError("setup", message);
}
