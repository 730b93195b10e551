import { inMessage } from "@receipts/formats/text/message-text.ts";
import {
  type Column,
  findRelation,
  type Privilege,
  pathOf,
  quoted,
  type Relation,
} from "./catalog.ts";
import { foldsKeys, keyTest, placesOf } from "./column-types.ts";
import { AdmissionError } from "./error.ts";
import type { Session } from "./session.ts";
import type { AdmitterOptions } from "./types.ts";

export type TableOptions = Pick<AdmitterOptions, "table" | "keyColumn" | "balanceColumn" | "scale">;

/** The user's table of balances, checked against the catalog. */
export type Table = {
  readonly schema: string;
  readonly name: string;
  /** The qualified name, as SQL. */
  readonly sql: string;
  readonly key: Column;
  readonly balance: Column;
  readonly scale: number;
  /** Returns whether the key column can store this key unchanged. */
  readonly canStore: (key: string) => boolean;
};

/** The most that a run may do to the table. `create` includes `update`. */
export type Access = "read" | "update" | "create";

/** Checks that the table can be used as asked. Throws an `AdmissionError` of one sentence otherwise. */
export async function inspectTable(
  session: Session,
  options: TableOptions,
  access: Access,
): Promise<Table> {
  const relation =
    (await findRelation(session, [options.table])) ??
    (await findRelation(session, pathOf(options.table)));
  if (relation === undefined) {
    throw unusable(
      `The table ${inMessage(options.table)} does not exist; names are case-sensitive, and a table outside the search path is written schema.table.`,
    );
  }
  const { schema, name } = relation;
  const sql = quoted(schema, name);
  if (!relation.isTable) throw unusable(`${sql} is not a table; name the table that has the rows.`);
  const key = columnOf(relation, options.keyColumn);
  const balance = columnOf(relation, options.balanceColumn);
  if (key === balance) throw unusable("The key column and the balance column must differ.");
  const canStore = checkKey(key, sql, access);
  const scale = checkScale(balance, sql, options.scale);
  requirePrivilege("select", [key, balance], sql);
  if (access !== "read") requirePrivilege("update", [balance], sql);
  if (access === "create") requirePrivilege("insert", [key, balance], sql);
  return { schema, name, sql, key, balance, scale, canStore };
}

export function requirePrivilege(
  privilege: Privilege,
  columns: readonly Column[],
  table: string,
): void {
  const denied = columns.filter(({ may }) => !may[privilege]).map(({ name }) => quoted(name));
  if (denied.length === 0) return;
  throw unusable(
    `This role lacks a privilege; the owner can run: grant ${privilege} (${denied.join(", ")}) on ${table} to ROLE.`,
  );
}

function columnOf({ schema, name, columns }: Relation, wanted: string): Column {
  const column = columns.find((each) => each.name === wanted);
  if (column !== undefined) return column;
  const names = columns.map((each) => quoted(each.name)).join(", ");
  throw unusable(`${quoted(schema, name)} has no column ${inMessage(wanted)}, only ${names}.`);
}

function checkKey(key: Column, table: string, access: Access): Table["canStore"] {
  const column = `The key column ${quoted(key.name)} of ${table}`;
  const canStore = keyTest(key);
  if (canStore === undefined) {
    throw unusable(
      `${column} has the type ${key.cast}; use a text, varchar, char, citext, integer or uuid column.`,
    );
  }
  if (!key.isUnique) {
    throw unusable(
      `${column} may contain duplicates; run: create unique index on ${table} (${quoted(key.name)}).`,
    );
  }
  if (access === "create" && foldsKeys(key)) {
    throw unusable(
      `${column} treats different spellings as one key, so yichus cannot create rows in it; remove the default for new keys and insert the rows yourself.`,
    );
  }
  return canStore;
}

function checkScale(balance: Column, table: string, scale: number | undefined): number {
  const column = `The balance column ${quoted(balance.name)} of ${table}`;
  const places = placesOf(balance);
  if (places === undefined) {
    throw unusable(`${column} has the type ${balance.cast}; use an integer or numeric column.`);
  }
  if (places === "any") return scale ?? 0;
  if (scale === undefined && places > 0) {
    throw unusable(`${column} has ${places} decimal places; declare them with --scale ${places}.`);
  }
  if ((scale ?? 0) > places) {
    throw unusable(
      `${column} has ${places} decimal places and would round a scale of ${scale ?? 0}; lower --scale, and give amounts in the column's own unit.`,
    );
  }
  return scale ?? 0;
}

function unusable(message: string): AdmissionError {
  return new AdmissionError("setup", message);
}
