import { quoteColumns } from "../table/statements.ts";
import type { BalanceTable } from "../table/table.ts";
import type { Lines } from "./plpgsql.ts";

/** The PL/pgSQL variables that the loop shares with its checks. They describe the operation that is running. */
export const variables = {
  /** The keys that the operation changes. */
  keys: "yichus_keys",
  /** The total debit of each key, in the order of `keys`. */
  debits: "yichus_debits",
  /** The total credit of each key, in the order of `keys`. */
  credits: "yichus_credits",
  /** The keys, followed by the other keys of their sums. */
  scope: "yichus_scope",
  /** The keys of `scope` as text. */
  names: "yichus_names",
  /** The names that had no row. */
  newNames: "yichus_new",
  /** The balances of the locked rows before the update, by name. */
  before: "yichus_before",
  /** The rows as the writes have left them, for the report on an operation that is undone. */
  after: "yichus_after",
  /** The input conditions that fail, for the same report. */
  failed: "yichus_failed",
} as const;

export function declareVariables(table: BalanceTable): Lines {
  const { key, amountArrayType } = quoteColumns(table);
  return [
    `${variables.keys} ${key.arrayType};`,
    `${variables.debits} ${amountArrayType};`,
    `${variables.credits} ${amountArrayType};`,
    `${variables.scope} ${key.arrayType};`,
    `${variables.names} text[];`,
    `${variables.newNames} text[];`,
    `${variables.before} jsonb;`,
    `${variables.after} json;`,
    `${variables.failed} json;`,
  ];
}
