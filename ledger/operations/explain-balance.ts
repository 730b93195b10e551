import { success } from "@receipts/formats/result.ts";
import type { WhyQuery } from "../input-types.ts";
import { formatMoney } from "../messages/problem-messages.ts";
import { readLedgerSnapshot } from "../reads/snapshot.ts";
import type { Database } from "../store/database.ts";
import type { BalanceExplanation, DetailedEntry, Entry, Log } from "../types.ts";
import type { OperationResult } from "./base/result.ts";
import { findName, type NameRule } from "./input/find-name.ts";
import { buildDetailedLog } from "./log/entry-values.ts";
import { buildLogs } from "./log/log-entries.ts";
import { findGroup, identifyGroup } from "./members/groups.ts";

/** Reads the log of one group or of all groups, newest first. */
export async function readLog(
  database: Database,
  { group }: { readonly group?: string | undefined },
  rule?: NameRule,
): Promise<OperationResult<readonly Log<DetailedEntry>[]>> {
  const groupResult = await resolveGroupId(database, group, rule);
  if (!groupResult.ok) return groupResult;
  const { groups } = await readLedgerSnapshot(database, { group: groupResult.value });
  const logs = groups.map((each) => buildDetailedLog(each));
  return success(logs.map((log) => ({ ...log, entries: log.entries.toReversed() })));
}

/** Looks up a group's id by name. Without a name it returns undefined, meaning all groups. */
export async function resolveGroupId(
  database: Database,
  groupInput: string | undefined,
  rule?: NameRule,
): Promise<OperationResult<string | undefined>> {
  if (groupInput === undefined) return success(undefined);
  const groupResult = await database.transaction("snapshot", (session) =>
    identifyGroup(session, groupInput, { rule }),
  );
  return groupResult.ok ? success(groupResult.value.id) : groupResult;
}

/** Lists the entries that make up a member's balances. Reversed entries and their reversals are left out. */
export async function explainBalance(
  database: Database,
  { group: groupInput, member }: WhyQuery,
  rule?: NameRule,
): Promise<OperationResult<readonly BalanceExplanation[]>> {
  const group = await database.transaction("snapshot", (session) =>
    findGroup(session, groupInput, { rule }),
  );
  if (!group.ok) return group;
  const { id, name: groupName, members: candidates } = group.value;
  const match = findName(member, { candidates, scope: groupName, rule });
  if (!match.ok) return match;
  const [log] = buildLogs(await readLedgerSnapshot(database, { group: id }));
  const parts = (log?.entries ?? [])
    .toReversed()
    .flatMap((entry) => getBalanceChanges(match.value.id, entry));
  const partsByCurrency = Map.groupBy(parts, ({ currency }) => currency);
  return success(
    [...partsByCurrency].sort(compareByCurrency).map(([currency, currencyParts]) => {
      const minor = currencyParts.reduce((sum, part) => sum + part.minor, 0n);
      return {
        group: id,
        groupName,
        member: match.value.id,
        name: match.value.name,
        currency,
        minor,
        text: formatMoney(minor, currency),
        parts: currencyParts.map(({ currency: _, ...part }) => part),
      };
    }),
  );
}

/**
 * Returns how one entry changed a member's balance, with one sum per currency. `stands` is false for a reversal and
 * for a reversed entry, and neither is counted.
 */
function getBalanceChanges(member: string, { number, date, text, parts, stands }: Entry) {
  if (!stands) return [];
  const partsByCurrency = Map.groupBy(
    parts.filter((part) => part.member === member),
    ({ currency }) => currency,
  );
  return [...partsByCurrency].map(([currency, currencyParts]) => ({
    entry: number,
    date,
    text,
    currency,
    minor: currencyParts.reduce((sum, { minor }) => sum + minor, 0n),
  }));
}

function compareByCurrency(
  [one]: readonly [string, unknown],
  [other]: readonly [string, unknown],
): number {
  return one < other ? -1 : 1;
}
