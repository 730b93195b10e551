import { describeStatement, rowLockPattern } from "./describe.ts";
import { normalizeSql } from "./tokens.ts";

/**
 * Returns whether a query may lock more rows than its command tag counts:
 *
 * - `with moved as (delete from a returning *) select count(*) from moved` gives `SELECT 1`;
 * - so does `select count(*) from (select from a for update) as locked`;
 * - `insert into a values (1), (2) on conflict (id) do update set n = 0 where a.n <> 0` can give `INSERT 0 0`;
 * - `select from a join a as parent on parent.id = a.parent for update` locks two rows for each that it returns.
 */
export function mayLockUncountedRows(text: string): boolean {
  const { names } = describeStatement(text);
  const code = normalizeSql(text);
  const hasSubquery = names.lastIndexOf("select") > 0;
  if (names[0] === "with") return true;
  if (rowLockPattern.test(code) && (hasSubquery || names.includes("join"))) return true;
  const skipsRows = names[0] === "merge" || /\bconflict\b.*\bdo\s+update\b.*\bwhere\b/s.test(code);
  return skipsRows && (hasSubquery || /\)\s*,\s*\(/.test(code));
}
