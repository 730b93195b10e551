import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { findPgbouncer, startPooler } from "../../../scripts/servers/pgbouncer.ts";
import { includesNightly, nightly } from "../../../tests/support/nightly.ts";
import { collectOutcomes, transfer, useTestServer } from "./database.testing.ts";
import type { WriteCallback } from "./index.ts";

const { server, admin, createDatabase } = await useTestServer();

/** A link falls silent at the first request that contains `at`, which the server still receives if `isDelivered`. */
type Silence = { readonly at: string; readonly isDelivered?: boolean };

/**
 * Starts a proxy on which one link falls silent. Neither end of that link learns that the other has closed it. While
 * `state.isDown`, new links are silent from the start.
 */
async function startProxy(
  role: string,
  silence?: Silence,
  path = join(server.directory, ".s.PGSQL.5432"),
) {
  const state = { silence, isDown: false, linkCount: 0 };
  const sockets: Socket[] = [];
  const proxy = createServer({ allowHalfOpen: true }, (client) => {
    const backend = connect(path);
    sockets.push(client, backend);
    state.linkCount += 1;
    let isSilent = state.isDown;
    client.on("data", (bytes: Buffer) => {
      if (isSilent) return;
      isSilent = state.silence !== undefined && bytes.includes(state.silence.at);
      if (!isSilent || state.silence?.isDelivered) backend.write(bytes);
      if (isSilent) state.silence = undefined;
    });
    backend.on("data", (bytes: Buffer) => isSilent || client.write(bytes));
    client.on("end", () => isSilent || backend.end()).on("error", () => undefined);
    backend.on("end", () => isSilent || client.end()).on("error", () => undefined);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    proxy.close();
    for (const socket of sockets) socket.destroy();
  });
  const { port } = proxy.address() as AddressInfo;
  return {
    state,
    database: `postgres://${role}@127.0.0.1:${port}/postgres?sslmode=disable&keepalives_idle=1`,
  };
}

const payment = transfer("t", "ann", "bo", 150);
const paid = { ann: "50", bo: "210", cy: "40" };
const write: WriteCallback = (_, client) => client.query("select 'own write'");
const batch = { "batch.csv": "id,source,target,amount\nt,ann,bo,150\n" };

// A second payment would be deferred, so the verdict shows whether the first was found.
test.for<[string, Silence, string]>([
  ["before COMMIT, with the rows locked", { at: "commit\0" }, "admitted"],
  ...nightly<[string, Silence, string]>(
    ["after COMMIT", { at: "commit\0", isDelivered: true }, "already applied"],
    ["at BEGIN", { at: "begin isolation", isDelivered: true }, "admitted"],
    ["at the write", { at: "with recorded" }, "admitted"],
    ["in the user's write", { at: "own write", isDelivered: true }, "admitted"],
    ["before a guarded write", { at: "guarded\0" }, "admitted"],
    ["after a guarded write", { at: "guarded\0", isDelivered: true }, "already applied"],
  ),
])("a connection that falls silent %s is replaced", async ([, silence, verdict]) => {
  const db = await createDatabase();
  const { state, database } = await startProxy(db.role);
  const { submit } = await db.open({
    database,
    write: silence.at === "guarded\0" ? undefined : write,
  });
  state.silence = silence;
  expect(await submit(payment)).toMatchObject({ verdict });
  expect(state.silence).toBeUndefined();
  expect(await db.readBalances()).toEqual(paid);
});

test("the command keeps its connection while it waits for a lock", async () => {
  const db = await createDatabase();
  const { state, database } = await startProxy(db.role);
  const holder = await db.connect();
  await holder.query("begin; select from accounts for update");
  const run = db.admit(batch, { database });
  await db.waitUntilBlocked();
  const waiterSql =
    "select pid from pg_stat_activity where usename = user and wait_event_type = 'Lock'";
  const waiter = await db.sql(waiterSql);
  // The third link is a second check, or else a reconnect.
  await expect.poll(() => state.linkCount).toBeGreaterThan(2);
  await expect
    .poll(() => db.sql("select count(*)::int from pg_stat_activity where usename = user"))
    .toEqual([[2]]);
  expect(await db.sql(waiterSql)).toEqual(waiter);
  await holder.query("rollback");
  expect(await run).toMatchObject({ exitCode: 0 });
});

test("close returns although the server does not acknowledge it", async () => {
  const db = await createDatabase();
  const { state, database } = await startProxy(db.role);
  const { close } = await db.open({ database });
  state.silence = { at: "X" };
  await close();
  expect(state.silence).toBeUndefined();
});

if (includesNightly) {
  test("the command replaces a connection that falls silent before COMMIT", async () => {
    const db = await createDatabase();
    await (await db.open()).close();
    const { state, database } = await startProxy(db.role, { at: "commit\0" });
    expect(await db.admit(batch, { database })).toMatchObject({ exitCode: 0 });
    expect([state.silence, await db.readBalances()]).toEqual([undefined, paid]);
  });

  test("if the server stays silent, close settles every batch after one round of reconnects", async () => {
    const db = await createDatabase();
    const { state, database } = await startProxy(db.role);
    const { submit, close } = await db.open({
      database: `${database}&connect_timeout=4`,
      write,
      batchMax: 1,
    });
    Object.assign(state, { silence: { at: "commit\0" }, isDown: true, linkCount: 0 });
    const outcomes = collectOutcomes(["a", "b", "c"].map((id) => submit({ ...payment, id })));
    await close();
    expect(await outcomes).toEqual(["unknown outcome", "database", "database"]);
    expect(state.linkCount).toBeLessThanOrEqual(5);
  });

  test("the outcome is unknown while a transaction that the role may not end stays open", async () => {
    const db = await createDatabase();
    const terminate = "execute on function pg_terminate_backend";
    await admin.query(`revoke ${terminate} from public`);
    onTestFinished(async () => void (await admin.query(`grant ${terminate} to public`)));
    const { state, database } = await startProxy(db.role);
    const { submit } = await db.open({ database, write });
    state.silence = { at: "commit\0" };
    expect(await collectOutcomes([submit(payment)])).toEqual(["unknown outcome"]);
  });

  test.skipIf(findPgbouncer() === undefined)(
    "behind PgBouncer, a slow statement runs once, and a silent connection is replaced",
    async () => {
      const db = await createDatabase();
      const pooler = await startPooler(findPgbouncer() ?? "", server, {
        connections: 3,
        user: db.role,
      });
      onTestFinished(pooler.stop);
      const directory = /host=([^&]*)/.exec(pooler.url())?.[1] ?? "";
      const { state, database } = await startProxy(
        db.role,
        undefined,
        join(directory, ".s.PGSQL.6432"),
      );
      let callCount = 0;
      const { submit } = await db.open({
        database,
        write: (_, client) => client.query("select pg_sleep($1)", [callCount++ === 0 ? 3 : 0]),
      });
      await submit(transfer("slow", "ann", "bo", 1));
      expect(callCount).toBe(1);
      state.silence = { at: "commit\0" };
      expect(await submit(payment)).toMatchObject({ verdict: "admitted" });
      expect(callCount).toBe(3);
    },
  );
}
