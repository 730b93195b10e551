import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import {
  type CatalogColumn,
  type CatalogRelation,
  findRelation,
  type Privilege,
  quoteIdentifier,
  splitQualifiedName,
} from "./catalog.ts";
import { canConflateKeys, createKeyValidator, getDecimalPlaces } from "./column-types.ts";
import { AdmissionError } from "./error.ts";
import type { QuerySession } from "./session.ts";
import type { AdmitterOptions } from "./types.ts";

export type TableOptions = Pick<AdmitterOptions, "table" | "keyColumn" | "balanceColumn" | "scale">;

/** The user's table of balances, checked against the catalog. */
export type BalanceTable = {
  readonly schema: string;
  readonly name: string;
  /** The qualified name, as SQL. */
  readonly sql: string;
  readonly key: CatalogColumn;
  readonly balance: CatalogColumn;
  readonly scale: number;
  /** Returns whether the key column can store this key unchanged. */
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
): Promise<BalanceTable> {
  const relation =
    (await findRelation(session, [options.table])) ??
    (await findRelation(session, splitQualifiedName(options.table)));
  if (relation === undefined) {
    throw createSetupError(
      `The table ${quoteInput(options.table)} does not exist; names are case-sensitive, and a table outside the search path is written schema.table.`,
    );
  }
  const { schema, name } = relation;
  const sql = quoteIdentifier(schema, name);
  if (!relation.isTable)
    throw createSetupError(`${sql} is not a table; name the table that has the rows.`);
  const key = requireColumn(relation, options.keyColumn);
  const balance = requireColumn(relation, options.balanceColumn);
  if (key === balance) throw createSetupError("The key column and the balance column must differ.");
  const canStore = checkKey(key, sql, access);
  const scale = checkScale(balance, sql, options.scale);
  requirePrivilege("select", [key, balance], sql);
  if (access !== "read") requirePrivilege("update", [balance], sql);
  if (access === "create") requirePrivilege("insert", [key, balance], sql);
  return { schema, name, sql, key, balance, scale, canStore };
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

function checkKey(
  key: CatalogColumn,
  table: string,
  access: TableAccess,
): BalanceTable["canStore"] {
  const column = `The key column ${quoteIdentifier(key.name)} of ${table}`;
  const canStore = createKeyValidator(key);
  if (canStore === undefined) {
    throw createSetupError(
      `${column} has the type ${key.cast}; use a text, varchar, char, citext, integer or uuid column.`,
    );
  }
  if (!key.isUnique) {
    throw createSetupError(
      `${column} may contain duplicates; run: create unique index on ${table} (${quoteIdentifier(key.name)}).`,
    );
  }
  if (access === "create" && canConflateKeys(key)) {
    throw createSetupError(
      `${column} treats different spellings as one key, so yichus cannot create rows in it; remove the default for new keys and insert the rows yourself.`,
    );
  }
  return canStore;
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
      `${column} has ${decimalPlaces} decimal places; declare them with --scale ${decimalPlaces}.`,
    );
  }
  if ((scale ?? 0) > decimalPlaces) {
    throw createSetupError(
      `${column} has ${decimalPlaces} decimal places and would round a scale of ${scale ?? 0}; lower --scale, and give amounts in the column's own unit.`,
    );
  }
  return scale ?? 0;
}

function createSetupError(message: string): AdmissionError {
  return new AdmissionError("setup", message);
}
