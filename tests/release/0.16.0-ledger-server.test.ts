import { randomUUID } from "node:crypto";
import pg from "pg";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { importEvenly } from "./ledger-commands.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

test("a consumer that stays open while a small outbox grows does not scan it for each batch", async () => {
  const evenly = await importEvenly(installed);
  const { url } = server.createDatabase();
  evenly.orThrow(await evenly.migrate({ server: url }));
  const client = new pg.Client(url);
  await client.connect();
  onTestFinished(() => client.end());
  const insert = (count: number) =>
    client.query(
      `insert into outbox (event_id, group_id, event_type, payload)
       select gen_random_uuid(), $1, 'file.imported', jsonb_build_object('padding', repeat('x', 400))
       from generate_series(1, $2)`,
      [randomUUID(), count],
    );
  const ledger = evenly.orThrow(await evenly.open({ server: url }));
  let received = 0;
  const receive = async (size: number) => {
    await evenly.consume(ledger, { consumer: "mail", size }, async (events) => {
      received += events.length;
    });
    return received;
  };
  await client.query("alter table outbox set (autovacuum_enabled = off)");
  await insert(20);
  await client.query("analyze outbox");
  await expect.poll(() => receive(1)).toBe(20);
  await insert(2980);
  await expect.poll(() => receive(100)).toBe(3000);
  await ledger.close();
  // A connection reports its statistics when it ends.
  const others = `select from pg_stat_activity
    where datname = current_database() and backend_type = 'client backend' and pid <> pg_backend_pid()`;
  await expect.poll(async () => (await client.query(others)).rowCount).toBe(0);
  const { rows } = await client.query(
    "select seq_tup_read::int as count from pg_stat_user_tables where relname = 'outbox'",
  );
  expect(rows[0].count).toBeLessThan(3000);
});
