import { countFindings } from "@receipts/formats/ledger/verification.ts";
import { expect, test } from "vitest";
import { applyEventsFile } from "../delivery/apply.ts";
import type { Session } from "../store/database.ts";
import { getBigInt, getOnlyRow } from "../store/row.ts";
import { withinTransaction } from "../store/savepoints.ts";
import { testIdsAndClock } from "../testing/event-fixtures.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import { generateLargeGroups } from "../testing/large-groups.ts";
import { tamper } from "../testing/seeded-ledger.ts";
import { verifyLedger } from "./verify.ts";

/** Tests that the work of a verification is proportional to the ledger, by counting the rows that PostgreSQL reads. */
export function growthConformance(ledgers: TestLedgers): void {
  test("verifyLedger reads about as many rows per journal when groups have four times the members and journals", async () => {
    const small = await countRowsPerJournal(ledgers, { journals: 300, groups: 10, members: 5 });
    const large = await countRowsPerJournal(ledgers, { journals: 1200, groups: 10, members: 20 });
    expect(large / small).toBeLessThan(1.25);
  });

  test("verifyLedger reads about as many rows per journal when a group has four times the former members and journals", async () => {
    const club = { groups: 1, hasTurnover: true };
    const small = await countRowsPerJournal(ledgers, { ...club, journals: 200, members: 15 });
    const large = await countRowsPerJournal(ledgers, { ...club, journals: 800, members: 60 });
    expect(large / small).toBeLessThan(1.25);
  });
}

async function countRowsPerJournal(
  ledgers: TestLedgers,
  size: Parameters<typeof generateLargeGroups>[0],
): Promise<number> {
  const ledger = await ledgers.fresh();
  await applyEventsFile(ledger, generateLargeGroups(size), { live: testIdsAndClock("growth") });
  await tamper(ledger, "analyze journals, postings, outbox, balances");
  return ledger.transaction("snapshot", async (session) => {
    // The statistics of a transaction omit the rows that parallel workers read.
    await session.script("set local max_parallel_workers_per_gather = 0");
    const before = await countRowsRead(session);
    const verification = await verifyLedger(withinTransaction(session));
    expect(countFindings(verification)).toBe(0);
    expect(verification.scanned.journals).toBe(size.journals);
    return ((await countRowsRead(session)) - before) / size.journals;
  });
}

/** Counts the rows of sequential scans and the entries of index scans. */
async function countRowsRead(session: Session): Promise<number> {
  const rows = await session.query(`
    select sum(pg_stat_get_xact_tuples_returned(oid)) as count
    from pg_class
    where relnamespace = current_schema()::regnamespace`);
  return Number(getBigInt(getOnlyRow(rows), "count"));
}
