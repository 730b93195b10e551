import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { findPgbouncer, startPooler } from "../../../scripts/servers/pgbouncer.ts";
import { collectOutcomes, transfer, useTestServer } from "./database.testing.ts";

const { server, createDatabase } = await useTestServer();
const pgbouncer = findPgbouncer();

test.skipIf(pgbouncer === undefined)(
  "a service and the command outlast a PAUSE of PgBouncer",
  async () => {
    const db = await createDatabase();
    const pooler = await startPooler(pgbouncer ?? "", server, { connections: 3, user: db.role });
    onTestFinished(pooler.stop);
    const admin = new pg.Client(pooler.url("pgbouncer"));
    await admin.connect();
    onTestFinished(() => admin.end());
    const database = `${pooler.url()}&keepalives_idle=1&connect_timeout=2`;
    const { submit } = await db.open({ database });
    await admin.query("pause");
    const outcomes = collectOutcomes([submit(transfer("a", "ann", "bo", 1))]);
    const run = db.admit({ "batch.csv": "id,source,target,amount\nb,ann,bo,2\n" }, { database });
    // A statement waits this long only if its connection survives a check that has timed out.
    const readLongestWait = async () =>
      Math.max(...(await admin.query("show clients")).rows.map(({ wait }) => Number(wait)));
    await expect.poll(readLongestWait).toBeGreaterThan(4);
    await admin.query("resume");
    expect([await outcomes, await run]).toMatchObject([["admitted"], { exitCode: 0 }]);
  },
);
