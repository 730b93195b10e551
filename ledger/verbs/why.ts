import { done } from "../outcome.ts";
import { readBook } from "../reads/book.ts";
import { amountText } from "../report/words.ts";
import type { Database } from "../store/database.ts";
import type { BalanceExplanation, Entry, Log, Result, WhyQuery } from "../types.ts";
import { logsOf } from "./entries.ts";
import { findName } from "./find-name.ts";
import { findGroup } from "./groups.ts";

/** Reads what happened, the newest first: in one group, or in all. */
export async function readLog(
  database: Database,
  { group }: { readonly group?: string | undefined },
): Promise<Result<readonly Log[]>> {
  const found = await groupOf(database, group);
  if (!found.ok) return found;
  const logs = logsOf(await readBook(database, { group: found.value }));
  return done(logs.map((log) => ({ ...log, entries: log.entries.toReversed() })));
}

/** Looks up a group's id by name. Without a name it returns undefined, meaning all groups. */
export async function groupOf(
  database: Database,
  typed: string | undefined,
): Promise<Result<string | undefined>> {
  if (typed === undefined) return done(undefined);
  const found = await database.transaction("snapshot", (session) => findGroup(session, typed));
  return found.ok ? done(found.value.id) : found;
}

/** Lists the entries that make up a member's balances. Reversed entries and their reversals are left out. */
export async function explainBalance(
  database: Database,
  { group: typed, member }: WhyQuery,
): Promise<Result<readonly BalanceExplanation[]>> {
  const group = await database.transaction("snapshot", (session) => findGroup(session, typed));
  if (!group.ok) return group;
  const { id, name: within, members: among } = group.value;
  const who = findName(member, { among, within });
  if (!who.ok) return who;
  const [log] = logsOf(await readBook(database, { group: id }));
  const parts = (log?.entries ?? []).toReversed().flatMap((entry) => partsFor(who.value.id, entry));
  const owed = Map.groupBy(parts, ({ currency }) => currency);
  return done(
    [...owed].sort(byCurrency).map(([currency, its]) => {
      const minor = its.reduce((sum, part) => sum + part.minor, 0n);
      return {
        group: id,
        groupName: within,
        member: who.value.id,
        name: who.value.name,
        currency,
        minor,
        text: amountText(minor, currency),
        parts: its.map(({ currency: _, ...part }) => part),
      };
    }),
  );
}

/** Returns what one entry moved for a member, a sum for each currency. */
function partsFor(member: string, { number, date, text, parts, stands }: Entry) {
  if (!stands) return [];
  const own = Map.groupBy(
    parts.filter((part) => part.member === member),
    ({ currency }) => currency,
  );
  return [...own].map(([currency, its]) => ({
    entry: number,
    date,
    text,
    currency,
    minor: its.reduce((sum, { minor }) => sum + minor, 0n),
  }));
}

function byCurrency(
  [one]: readonly [string, unknown],
  [other]: readonly [string, unknown],
): number {
  return one < other ? -1 : 1;
}
