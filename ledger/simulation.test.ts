import pg from "pg";
import { afterAll, expect, test } from "vitest";
import { listInstallations, startServer } from "../scripts/servers/postgres.ts";
import { migrationSources } from "./migrations/sources.ts";
import { migrate } from "./store/migrate.ts";
import { openPglite } from "./store/pglite.ts";
import { openPostgres } from "./store/postgres.ts";
import { retrying } from "./store/retry.ts";
import { disconnecting, stopping } from "./testing/fault.ts";
import { ledgersOn } from "./testing/fresh-ledger.ts";
import { wrongWithLedger } from "./testing/judge.ts";
import { simulate, simulateGroup } from "./testing/simulate.ts";

/** The nightly workflow runs many more, through `npm run simulate`. */
const SEEDS = 45;
const [installation] = await listInstallations();
const server = installation === undefined ? undefined : await startServer(installation);
afterAll(() => server?.stop());

/** Fifteen groups to a ledger: a new one for each would be most of the time. */
const PER_LEDGER = 15;

test.runIf(server !== undefined)(
  `${SEEDS} made-up groups on a server whose clients die: nothing is lost or counted twice`,
  async () => {
    const open = (database: string) => openPostgres(server?.url("postgres", database) ?? "");
    const template = await open("template1");
    expect((await migrate(template, migrationSources)).ok).toBe(true);
    await template.close();
    const maker = new pg.Client(server?.url());
    await maker.connect();
    const fault = disconnecting();
    for (let first = 1; first <= SEEDS; first += PER_LEDGER) {
      await maker.query(`create database from_${first} strategy file_copy`);
      const ledger = retrying(await open(`from_${first}`));
      for (let seed = first; seed < first + PER_LEDGER; seed += 1) {
        const { wrong } = await simulateGroup(ledger, `seed ${seed}`, fault);
        expect(wrong, `npm run simulate -- --seed ${seed}`).toEqual([]);
      }
      expect(await wrongWithLedger(ledger), `${PER_LEDGER} seeds from ${first} on`).toEqual([]);
      await ledger.close();
    }
    expect(fault.struck?.()).toBeGreaterThan(SEEDS);
    const killed = `select sum(sessions_killed) > ${SEEDS} as many from pg_stat_database`;
    // The server updates its statistics asynchronously.
    await expect.poll(async () => (await maker.query(killed)).rows).toEqual([{ many: true }]);
    await maker.end();
  },
);

test("in memory a seed makes the same run again, journal by journal", async () => {
  const engine = await openPglite();
  const ledgers = ledgersOn(() => engine);
  const run = async () => {
    const ledger = await ledgers.fresh();
    const result = await simulate(ledger, "again", stopping());
    const journals = await ledger.transaction("snapshot", (session) =>
      session.query("select journal_id::text as id, sequence from journals order by sequence"),
    );
    return { result, journals };
  };
  const first = await run();
  expect(first.result.wrong).toEqual([]);
  expect(first.result.failed).toBeGreaterThan(0);
  expect(await run()).toEqual(first);
  await engine.close();
});
