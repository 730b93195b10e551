import type { BalanceTable } from "../table/table.ts";
import { toPattern } from "../table/user-code.ts";

// A batch fails if the user's SQL changes one of its own balances. Other rows are not read, so only the SQL shows that.

/** Returns a warning if a statement in this SQL appears to assign the table's balance column. */
export function findBalanceWriteWarning(
  { name, balance }: BalanceTable,
  label: string,
  sql: string,
): string | undefined {
  const target = String.raw`\b(?:update|into)\s+(?:only\s+)?(?:[\w"]+\.)?"?${toPattern(name)}(?!\w)`;
  const assignment = String.raw`\bset\s(?:[^;]*,)?\s*"?${toPattern(balance.name)}"?\s*=`;
  if (!new RegExp(`${target}[^;]*?${assignment}`, "i").test(sql)) return undefined;
  return `Warning: ${label} may change a balance, which no limit checks. Declare that change, such as a fee, as a leg of the operation.`;
}
