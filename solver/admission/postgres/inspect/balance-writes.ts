import type { BalanceTable } from "../table/table.ts";
import { toPattern } from "../table/user-code.ts";

// A batch fails if the user's SQL changes one of its own balances. Other rows are not read, so only the SQL shows that.

/** Returns whether a statement in this SQL appears to assign the table's balance column. */
export function assignsBalance({ schema, name, balance }: BalanceTable, sql: string): boolean {
  const target = String.raw`\b(?:update|into)\s+(?:only\s+)?(?:"?${toPattern(schema)}"?\.)?"?${toPattern(name)}(?!\w)`;
  const assignment = String.raw`\bset\s(?:[^;]*,)?\s*"?${toPattern(balance.name)}"?\s*=`;
  return new RegExp(`${target}[^;]*?${assignment}`, "i").test(sql);
}
