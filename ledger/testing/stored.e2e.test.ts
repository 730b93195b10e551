import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { createNodeServices } from "../commands/node-services.ts";
import {
  balances,
  consume,
  deliver,
  type Ledger,
  open,
  orThrow,
  record,
  verify,
} from "../index.ts";
import { runEvenlyWith } from "./evenly.ts";

// The fixtures are one ledger that evenly 0.1.0 wrote, stored both as a dump and as a data directory. Every later
// release must open both without loss. The ledger has two groups, four currencies, every kind of journal and split, a
// refund, one parked event (set aside because it could not be applied) and two undelivered events.

const fixtureDirectory = join(import.meta.dirname, "stored");
const readFixture = (name: string) => readFileSync(join(fixtureDirectory, `${name}.txt`), "utf8");

const [installation] = await listInstallations();
if (installation === undefined) throw new Error("this machine has no PostgreSQL");
const server = await startServer(installation);
const directory = mkdtempSync(join(tmpdir(), "evenly-stored-"));
afterAll(async () => {
  await server.stop();
  rmSync(directory, { recursive: true, force: true });
});

/** Restores the dump as a user would: creates the roles first, then runs the SQL as the new owner. */
async function restoreDump(): Promise<void> {
  const runSql = async (login: string, database: string, ...statements: readonly string[]) => {
    const client = new pg.Client(server.url(login, database));
    await client.connect();
    for (const statement of statements) await client.query(statement);
    await client.end();
  };
  await runSql(
    "postgres",
    "postgres",
    "create role ledger_owner login createrole",
    "create role ledger_app",
    "grant ledger_app to ledger_owner",
    "create database restored owner ledger_owner",
  );
  await runSql(
    "ledger_owner",
    "restored",
    readFileSync(join(fixtureDirectory, "ledger.sql"), "utf8"),
  );
}

function unpackDataDirectory(): void {
  const input = brotliDecompressSync(readFileSync(join(fixtureDirectory, "folder.tar.br")));
  const { status, stderr } = spawnSync("tar", ["-xf", "-", "-C", directory], { input });
  if (status !== 0) throw new Error(`tar: ${stderr}`);
}

async function receive(ledger: Ledger, consumer: string): Promise<readonly string[]> {
  const ids: string[] = [];
  orThrow(
    await consume(
      ledger,
      { consumer },
      async (events) => void ids.push(...events.map(({ id }) => id)),
    ),
  );
  return ids;
}

function throwNoBalances(): never {
  throw new Error("the ledger has no balances");
}

/** Journal ids and parking times differ between the two stored ledgers. */
const storedLedgers = [
  {
    name: "a 0.1.0 dump restored on another server",
    restore: restoreDump,
    at: { database: server.url("ledger_owner", "restored") },
    apiLocation: { server: server.url("ledger_owner", "restored") },
    isOtherCluster: true,
    normalizeOutput: (output: string) => output,
  },
  {
    name: "a 0.1.0 data directory",
    restore: async () => unpackDataDirectory(),
    at: { data: join(directory, "folder") },
    apiLocation: { folder: join(directory, "folder") },
    isOtherCluster: false,
    normalizeOutput: (output: string) => output.replace(/since .*|[0-9a-f]{64}$/gm, ""),
  },
];

describe.each(storedLedgers)(
  "$name",
  ({ restore, at: locationFlags, apiLocation, isOtherCluster, normalizeOutput }) => {
    beforeAll(restore);

    test("can be read with unchanged results, verified, and extended with new events", async () => {
      // Open it once for all commands, because opening a data directory takes seconds.
      const database = await createNodeServices().open(locationFlags, "read");
      const flags = Object.entries(locationFlags).flatMap(([name, value]) => [`--${name}`, value]);
      const evenly = (...args: readonly string[]) =>
        runEvenlyWith({ open: async () => ({ ...database, close: async () => undefined }) }, [
          ...args,
          ...flags,
        ]);

      for (const [args, expected] of [
        [["balances"], "expected-balances"],
        [["feed"], "expected-feed"],
        [["heads"], "expected-heads"],
        [["parked", "list"], "expected-parked"],
      ] as const) {
        const { out, err } = await evenly(...args);
        expect(err).toBe("");
        expect(normalizeOutput(out)).toBe(normalizeOutput(readFixture(expected)));
      }

      const verified = await evenly("verify-ledger", "--format", "json");
      expect(verified.status).toBe(1);
      const { parkedEvents, deep, scanned, ...sums } = JSON.parse(verified.out);
      expect(parkedEvents).toMatchObject([{ reason: "predecessor_missing" }]);
      // Its events have transaction ids that the other server has not reached yet.
      expect(deep.futureEvents).toHaveLength(isOtherCluster ? 17 : 0);
      for (const [name, findings] of Object.entries({ ...sums, ...deep, futureEvents: [] })) {
        if (name !== "schema") expect(findings, name).toEqual([]);
      }
      expect(scanned).toEqual({ journals: 15, postings: 48, balances: 15 });

      expect(await evenly("migrate")).toMatchObject({ status: 0, err: "" });
      if (isOtherCluster) {
        expect(await evenly("status", "--format", "json")).toMatchObject({
          status: 1,
          err: expect.stringContaining("`evenly relay rebase --d"),
        });
        const rejectedRelay = await evenly("relay");
        expect(rejectedRelay.err).toContain("the database was restored");
        expect(rejectedRelay.status).toBe(2);
        expect(await evenly("relay", "rebase")).toMatchObject({ status: 0, err: "" });
      }
      expect((await evenly("relay")).out).toContain(": 2 applied, ");
      expect((await evenly("balances")).out).toBe(readFixture("after-relay-balances"));
      const after = JSON.parse((await evenly("verify-ledger", "--format", "json")).out);
      expect(after.scanned).toEqual({ journals: 17, postings: 55, balances: 16 });
      expect(after.deep).toEqual({ ...deep, futureEvents: [] });

      await database.close();

      // The library opens it in the same way.
      const ledger = orThrow(await open(apiLocation));
      expect(orThrow(await verify(ledger))).toMatchObject({
        findings: [{ code: "parkedEvents" }],
        journals: 17,
      });

      // Event types that were added after 0.1.0 can be recorded like any others.
      const [{ group, member: from } = throwNoBalances(), { member: to } = throwNoBalances()] =
        orThrow(await balances(ledger));
      const common = { at: "2026-12-21T09:00:00.000Z", group, date: "2026-12-21" };
      const [exchange, expense] = [randomUUID(), randomUUID()];
      const exchangeFields = {
        amount: { currency: "JPY", minor: 2000n },
        into: "INR",
        rate: "0.58",
      };
      const total = { currency: "INR", minor: 101n };
      const recorded = await record(ledger, {
        events: [
          {
            ...common,
            type: "exchange.recorded",
            id: randomUUID(),
            exchange,
            from,
            to,
            ...exchangeFields,
          },
          {
            ...common,
            type: "expense.created",
            id: randomUUID(),
            expense,
            version: 1,
            title: "Tea",
            total,
            paidBy: [{ member: from, minor: total.minor }],
            split: { mode: "equal", among: [from, to], remainder: "in_turns" },
          },
        ],
      });
      expect(orThrow(recorded).map(({ outcome }) => outcome)).toEqual(["recorded", "recorded"]);
      expect(orThrow(await deliver(ledger, { at: common.at, seed: "later" }))).toMatchObject({
        applied: 2,
      });
      const rupees = orThrow(await balances(ledger)).filter(({ currency }) => currency === "INR");
      expect(rupees.reduce((sum, { minor }) => sum + minor, 0n)).toBe(0n);
      expect(orThrow(await verify(ledger))).toMatchObject({
        findings: [{ code: "parkedEvents" }],
        journals: 19,
      });

      expect(await receive(ledger, "mail")).toHaveLength(19);
      await ledger.close();
    });
  },
);
