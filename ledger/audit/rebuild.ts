import type { ChangedBalance, RebuildReport } from "@receipts/formats/ledger/rebuild.ts";
import type { Database, Row, Session } from "../store/database.ts";
import { getBigInt, getBigIntOrNull, getOnlyRow, getText, getTextOrNull } from "../store/row.ts";
import { getHasStandbys, HAS_STANDBYS_COLUMN, makeCommitWait } from "../store/standbys.ts";
import { buildBalancesQuery, WHOLE_LEDGER_SETTINGS } from "./projection.ts";

/**
 * The maximum number of groups that are locked individually. If more groups need repair, the whole balances table is
 * locked instead.
 */
const MAX_LOCKED_GROUPS = 1000;

/**
 * Builds a query for the balances that have drifted: their stored amount or last journal differs from the one computed
 * from the postings. The SQL below calls these rows `departed`.
 */
const buildDriftQuery = (scope: string): string => `
  with computed as (${buildBalancesQuery(scope)}), projected as (
    select group_id, member_id, currency, amount_minor::numeric as amount, last_journal_id
    from balances
    ${scope}
  )
  select
    group_id, member_id, currency,
    p.amount as before, c.amount as after,
    p.last_journal_id as journal_before, c.last_journal_id as journal_after
  from projected as p
  full join computed as c using (group_id, member_id, currency)
  where (p.amount, p.last_journal_id) is distinct from (c.amount, c.last_journal_id)`;

/** Selects every group that has journals or balances. */
const knownGroupsSql =
  "(select distinct group_id from journals) union (select group_id from balances)";

/** Counts the known groups, and the groups with wrong balances. */
const countGroupsSql = `
  with departed as (select distinct group_id from (${buildDriftQuery("")}) as departures)
  select
    (select count(*) from (${knownGroupsSql} union (select group_id from departed)) as known) as known,
    (select count(*) from departed) as departed,
    ${HAS_STANDBYS_COLUMN}`;

const driftedGroupsSql = `
  select distinct group_id::text as "group" from (${buildDriftQuery("")}) as departures
  order by 1`;

/**
 * Builds a statement that stores the drifted balances in a temporary table. The server can fill that table with
 * parallel workers, which it cannot use for an UPDATE, and the rows do not have to be sent to the client.
 */
const buildDriftTableSql = (scope: string): string => `
  create temporary table departed on commit drop as ${buildDriftQuery(scope)}`;

const deleteExtraSql = `
  delete from balances as b
  using departed as d
  where d.after is null
    and b.group_id = d.group_id and b.member_id = d.member_id and b.currency = d.currency`;

const updateDriftedSql = `
  update balances as b
  set amount_minor = d.after, last_journal_id = d.journal_after
  from departed as d
  where d.before is not null and d.after is not null
    and b.group_id = d.group_id and b.member_id = d.member_id and b.currency = d.currency`;

const insertMissingSql = `
  insert into balances
  select group_id, member_id, currency, after, journal_after
  from departed
  where before is null`;

const sortedDriftSql = `
  select
    group_id::text as "group", member_id::text as member, currency, before, after,
    journal_before::text as journal_before, journal_after::text as journal_after
  from departed
  order by departed.group_id, departed.member_id, departed.currency collate "C"`;

/**
 * Recomputes balances from postings, for one group or for all groups. Only rows that differ are written, so a second
 * run changes nothing.
 *
 * It first compares all groups in one snapshot, unless the balances table is empty. It then locks the groups that
 * differ, so that no journal is appended between summing and writing, compares them again and repairs them.
 *
 * Even a single group needs a scan of all postings. An index lookup by journal would miss postings that have no
 * journal, and those count here as they do in `verifyLedger`.
 */
export async function rebuildBalances(
  database: Database,
  onlyGroup?: string,
  { lockedGroupsMax = MAX_LOCKED_GROUPS }: { readonly lockedGroupsMax?: number } = {},
): Promise<RebuildReport> {
  if (onlyGroup !== undefined) {
    const changed = await repairGroups(database, [onlyGroup]);
    return {
      schema: "evenly.rebuild/1",
      groups: 1,
      rows: await countBalanceRows(database, onlyGroup),
      changed,
    };
  }
  const drift = await findDriftedGroups(database, lockedGroupsMax);
  // The standbys may lack an earlier rebuild, whose wait for them was interrupted.
  if (drift.mustAwaitStandbys) await database.transaction("append", makeCommitWait);
  const changed =
    drift.drifted === "all"
      ? await repairAll(database)
      : await repairGroups(database, drift.drifted);
  return {
    schema: "evenly.rebuild/1",
    groups: drift.groupCount ?? (await countKnownGroups(database)),
    rows: await countBalanceRows(database),
    changed,
  };
}

type DriftedGroups = {
  /** The number of groups, if they were counted. */
  readonly groupCount?: number;
  /** The groups with wrong balances, or `all` when there are too many to lock individually. */
  readonly drifted: readonly string[] | "all";
  /** Set if there is nothing to repair, and the server has synchronous standbys. */
  readonly mustAwaitStandbys?: boolean;
};

function findDriftedGroups(database: Database, lockedGroupsMax: number): Promise<DriftedGroups> {
  return database.transaction("snapshot", async (session) => {
    if ((await session.query("select from balances limit 1")).length === 0) {
      return { drifted: "all" };
    }
    await session.script(WHOLE_LEDGER_SETTINGS);
    const row = getOnlyRow(await session.query(countGroupsSql));
    const [groupCount, driftedCount] = [
      Number(getBigInt(row, "known")),
      Number(getBigInt(row, "departed")),
    ];
    if (driftedCount === 0)
      return { groupCount, drifted: [], mustAwaitStandbys: getHasStandbys(row) };
    if (driftedCount > lockedGroupsMax) return { groupCount, drifted: "all" };
    const groups = await session.query(driftedGroupsSql);
    return { groupCount, drifted: groups.map((groupRow) => getText(groupRow, "group")) };
  });
}

function countKnownGroups(database: Database): Promise<number> {
  return database.transaction("snapshot", async (session) => {
    await session.script(WHOLE_LEDGER_SETTINGS);
    const rows = await session.query(`select count(*) as known from (${knownGroupsSql}) as known`);
    return Number(getBigInt(getOnlyRow(rows), "known"));
  });
}

async function repairGroups(
  database: Database,
  groups: readonly string[],
): Promise<ChangedBalance[]> {
  if (groups.length === 0) return [];
  return database.transaction("append", async (session) => {
    const locked = await session.query(
      `select each.of_group::text as "group", lock_group(each.of_group)
       from (select g as of_group from unnest($1::uuid[]) as g order by g) as each`,
      [groups],
    );
    // CREATE TABLE AS takes no parameters, so the ids are inlined as the server printed them.
    const idList = locked.map((row) => getText(row, "group")).join();
    return repairBalances(session, `where group_id = any ('{${idList}}'::uuid[])`);
  });
}

/**
 * Repairs all balances under a table lock. The repair waits for transactions that have already updated balances. Later
 * transactions wait for the repair, and then add their amounts to the repaired sums.
 */
function repairAll(database: Database): Promise<ChangedBalance[]> {
  return database.transaction("append", async (session) => {
    await session.script("lock table balances in share row exclusive mode");
    return repairBalances(session, "");
  });
}

/**
 * Repairs the balances that the WHERE clause `scope` selects. The caller must hold the locks that block concurrent
 * appends.
 */
async function repairBalances(session: Session, scope: string): Promise<ChangedBalance[]> {
  await session.script(
    `${WHOLE_LEDGER_SETTINGS}; ${buildDriftTableSql(scope)}; ${deleteExtraSql}; ${updateDriftedSql}; ${insertMissingSql}`,
  );
  return (await session.query(sortedDriftSql)).map(toChangedBalance);
}

function toChangedBalance(row: Row): ChangedBalance {
  return {
    group: getText(row, "group"),
    member: getText(row, "member"),
    currency: getText(row, "currency"),
    before: getBigIntOrNull(row, "before"),
    after: getBigIntOrNull(row, "after"),
    lastJournal: {
      before: getTextOrNull(row, "journal_before"),
      after: getTextOrNull(row, "journal_after"),
    },
  };
}

function countBalanceRows(database: Database, group?: string): Promise<number> {
  return database.transaction("snapshot", async (session) => {
    const rows = await session.query(
      "select count(*) as rows from balances where $1::uuid is null or group_id = $1::uuid",
      [group ?? null],
    );
    return Number(getBigInt(getOnlyRow(rows), "rows"));
  });
}
