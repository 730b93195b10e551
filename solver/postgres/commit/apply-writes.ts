import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { Int } from "../../bosatsu/evaluate/int.ts";
import { AdmissionError } from "../error.ts";
import { QueryFailure, type QueryRows, type QuerySession } from "../session.ts";
import { formatUnits, parseUnits } from "../table/column-types.ts";
import type { IdsTable } from "../table/ids-table.ts";
import * as sql from "../table/statements.ts";
import type { BalanceTable } from "../table/table.ts";
import { TransactionConflict } from "./retry.ts";
import type { WriteSet } from "./write-set.ts";

/** Creates and changes the rows, and records the ids. Returns whether the table has user triggers at this moment. */
export async function applyWriteSet(
  session: QuerySession,
  table: BalanceTable,
  ids: IdsTable,
  { applied, changes, created }: WriteSet,
): Promise<{ readonly hasTriggers: boolean }> {
  if (created.keys.length > 0) {
    const [count] = await session(sql.createRows(table, created));
    if (Number(count?.[0]?.[0]) !== created.keys.length) {
      throw new TransactionConflict(
        `new rows of ${table.sql} collide with rows that this role cannot see, or a trigger alters them`,
      );
    }
  }
  const [rows] = await session(sql.write(table, ids, changes, applied)).catch((error: unknown) => {
    const isDuplicateId =
      error instanceof QueryFailure && error.sqlState === "23505" && error.table === ids.name;
    throw isDuplicateId
      ? new TransactionConflict(`${ids.sql} has ids that this role cannot see`)
      : error;
  });
  const [count, hasTriggers] = rows?.[0] ?? [];
  if (Number(count) !== changes.keys.length) {
    throw new AdmissionError(
      "operation",
      `A trigger or policy on ${table.sql} skipped or altered an update, so nothing was written.`,
    );
  }
  return { hasTriggers: hasTriggers === "true" };
}

/**
 * Runs the deferred triggers and constraints, and then checks that every row that the decision relied on has the
 * balance that was decided. `before` has the balances that were read. Returns the rows as they are now.
 */
export async function verifyBalances(
  session: QuerySession,
  table: BalanceTable,
  before: ReadonlyMap<string, Int>,
  { changes, created }: WriteSet,
): Promise<QueryRows> {
  const { scale } = table;
  const expected = new Map(Array.from(before, ([key, units]) => [key, formatUnits(units, scale)]));
  for (const { keys, balances } of [changes, created])
    for (const [index, key] of keys.entries()) expected.set(key, balances[index] ?? "");
  const [, rows = []] = await session(
    { text: "set constraints all immediate" },
    sql.readRows(table, [...expected.keys()]),
  );
  const actual = new Map(rows.map(([key, balance]) => [key, balance]));
  for (const [key, balance] of expected) {
    const found = actual.get(key);
    if (typeof found === "string" && parseUnits(found, scale) === parseUnits(balance, scale))
      continue;
    throw new AdmissionError(
      "operation",
      `A trigger or one of your writes changed the balance of ${quoteInput(key)} in ${table.sql} from ${balance} to ${found ?? "nothing"}, so nothing was written. Declare that change in the rules instead.`,
    );
  }
  return rows;
}
