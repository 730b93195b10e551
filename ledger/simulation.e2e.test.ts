import pg from "pg";
import { afterAll, expect, test } from "vitest";
import { listInstallations, startServer } from "../scripts/servers/postgres.ts";
import { includesNightly } from "../tests/support/nightly.ts";
import { migrationSources } from "./migrations/sources.ts";
import { migrate } from "./store/migrate.ts";
import { openPglite } from "./store/pglite.ts";
import { openPostgres } from "./store/postgres.ts";
import { withRetries } from "./store/retry.ts";
import { crashFault, disconnectFault } from "./testing/fault.ts";
import { findLedgerViolations } from "./testing/final-checks.ts";
import { createTestLedgers } from "./testing/fresh-ledger.ts";
import { simulate, simulateGroup } from "./testing/simulate.ts";

/** The number of simulated groups, one per seed. The nightly workflow runs many more, through `npm run simulate`. */
const SEEDS = includesNightly ? 45 : 3;
const [installation] = await listInstallations();
const server = installation === undefined ? undefined : await startServer(installation);
afterAll(() => server?.stop());

/** The number of groups that share a ledger. Creating a ledger for each group would take most of the test's time. */
const GROUPS_PER_LEDGER = Math.min(SEEDS, 15);

test.runIf(server !== undefined)(
  `${SEEDS} simulated groups with killed connections lose no event and apply none twice`,
  async () => {
    const open = (database: string) => openPostgres(server?.url("postgres", database) ?? "");
    const template = await open("template1");
    expect((await migrate(template, migrationSources)).ok).toBe(true);
    await template.close();
    const adminClient = new pg.Client(server?.url());
    await adminClient.connect();
    const fault = disconnectFault();
    for (let firstSeed = 1; firstSeed <= SEEDS; firstSeed += GROUPS_PER_LEDGER) {
      await adminClient.query(`create database from_${firstSeed} strategy file_copy`);
      const ledger = withRetries(await open(`from_${firstSeed}`));
      for (let seed = firstSeed; seed < firstSeed + GROUPS_PER_LEDGER; seed += 1) {
        const { violations } = await simulateGroup(ledger, `seed ${seed}`, fault);
        expect(violations, `npm run simulate -- --seed ${seed}`).toEqual([]);
      }
      expect(
        await findLedgerViolations(ledger),
        `${GROUPS_PER_LEDGER} seeds from ${firstSeed} on`,
      ).toEqual([]);
      await ledger.close();
    }
    expect(fault.injectedCount?.()).toBeGreaterThan(SEEDS);
    const killedSessionsQuery = `select sum(sessions_killed) > ${SEEDS} as many from pg_stat_database`;
    // The server updates its statistics asynchronously.
    await expect
      .poll(async () => (await adminClient.query(killedSessionsQuery)).rows)
      .toEqual([{ many: true }]);
    await adminClient.end();
  },
);

if (includesNightly)
  test("an in-memory simulation with the same seed produces the same journals", async () => {
    const engine = await openPglite();
    const ledgers = createTestLedgers(() => engine);
    const run = async () => {
      const ledger = await ledgers.fresh();
      const result = await simulate(ledger, "again", crashFault());
      const journals = await ledger.transaction("snapshot", (session) =>
        session.query("select journal_id::text as id, sequence from journals order by sequence"),
      );
      return { result, journals };
    };
    const first = await run();
    expect(first.result.violations).toEqual([]);
    expect(first.result.failed).toBeGreaterThan(0);
    expect(await run()).toEqual(first);
    await engine.close();
  });
