import { applyEventsFile } from "../../ledger/delivery/apply.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { testIdsAndClock } from "../../ledger/testing/event-fixtures.ts";
import { generateLargeGroups } from "../../ledger/testing/large-groups.ts";

/** Fills a ledger with seeded expenses, each with its event and its journal. */
export async function storeExpenses(
  url: string,
  size: Parameters<typeof generateLargeGroups>[0],
): Promise<void> {
  const database = await openPostgres(url);
  try {
    await applyEventsFile(database, generateLargeGroups(size), { live: testIdsAndClock("bench") });
  } finally {
    await database.close();
  }
}
