import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { thisMachine } from "../commands/this-machine.ts";
import { balances, deliver, open, orThrow, record, verify } from "../index.ts";
import { evenlyWith } from "./evenly.ts";

// One ledger that evenly 0.1.0 kept, as a dump and as a folder: every later release opens both whole. It has
// two groups, four currencies, every kind of journal and of split, a refund, an event that is parked and
// two that were not handed over.

const stored = join(import.meta.dirname, "stored");
const text = (name: string) => readFileSync(join(stored, `${name}.txt`), "utf8");

const [installation] = await listInstallations();
if (installation === undefined) throw new Error("this machine has no PostgreSQL");
const server = await startServer(installation);
const folder = mkdtempSync(join(tmpdir(), "evenly-stored-"));
afterAll(async () => {
  await server.stop();
  rmSync(folder, { recursive: true, force: true });
});

/** As a person restores a dump: the role first, then the text as the new owner. */
async function restoreDump(): Promise<void> {
  const say = async (login: string, database: string, ...statements: readonly string[]) => {
    const client = new pg.Client(server.url(login, database));
    await client.connect();
    for (const statement of statements) await client.query(statement);
    await client.end();
  };
  await say(
    "postgres",
    "postgres",
    "create role ledger_owner login createrole",
    "create role ledger_app",
    "grant ledger_app to ledger_owner",
    "create database restored owner ledger_owner",
  );
  await say("ledger_owner", "restored", readFileSync(join(stored, "ledger.sql"), "utf8"));
}

function unpackFolder(): void {
  const input = brotliDecompressSync(readFileSync(join(stored, "folder.tar.br")));
  const { status, stderr } = spawnSync("tar", ["-xf", "-", "-C", folder], { input });
  if (status !== 0) throw new Error(`tar: ${stderr}`);
}

function noBalance(): never {
  throw new Error("the ledger has no balances");
}

/** Ids of journals and times of parking are each ledger's own. */
const places = [
  {
    name: "a dump, on another server",
    make: restoreDump,
    at: { database: server.url("ledger_owner", "restored") },
    where: { server: server.url("ledger_owner", "restored") },
    isElsewhere: true,
    own: (said: string) => said,
  },
  {
    name: "a folder",
    make: async () => unpackFolder(),
    at: { data: join(folder, "folder") },
    where: { folder: join(folder, "folder") },
    isElsewhere: false,
    own: (said: string) => said.replace(/since .*|[0-9a-f]{64}$/gm, ""),
  },
];

describe.each(places)("$name", ({ make, at, where, isElsewhere, own }) => {
  beforeAll(make);

  test("is read as it was, verified, and goes on", async () => {
    // Opened once for all commands: a folder takes seconds.
    const kept = await thisMachine().open(at, "read");
    const flags = Object.entries(at).flatMap(([name, value]) => [`--${name}`, value]);
    const evenly = (...words: readonly string[]) =>
      evenlyWith({ open: async () => ({ ...kept, close: async () => undefined }) }, [
        ...words,
        ...flags,
      ]);

    for (const [words, expected] of [
      [["balances"], "expected-balances"],
      [["feed"], "expected-feed"],
      [["heads"], "expected-heads"],
      [["parked", "list"], "expected-parked"],
    ] as const) {
      const { out, err } = await evenly(...words);
      expect(err).toBe("");
      expect(own(out)).toBe(own(text(expected)));
    }

    const verified = await evenly("verify-ledger", "--format", "json");
    expect(verified.status).toBe(1);
    const { parkedEvents, deep, scanned, ...sums } = JSON.parse(verified.out);
    expect(parkedEvents).toMatchObject([{ reason: "predecessor_missing" }]);
    // Its ids are of transactions that another server has not come to yet.
    expect(deep.futureEvents).toHaveLength(isElsewhere ? 17 : 0);
    for (const [name, found] of Object.entries({ ...sums, ...deep, futureEvents: [] })) {
      if (name !== "schema") expect(found, name).toEqual([]);
    }
    expect(scanned).toEqual({ journals: 15, postings: 48, balances: 15 });

    if (isElsewhere) {
      const refused = await evenly("relay");
      expect(refused.err).toContain("the database was restored");
      expect(refused.status).toBe(2);
      expect(await evenly("relay", "rebase")).toMatchObject({ status: 0, err: "" });
    }
    expect((await evenly("relay")).out).toContain(": 2 applied, ");
    expect((await evenly("balances")).out).toBe(text("after-relay-balances"));
    const after = JSON.parse((await evenly("verify-ledger", "--format", "json")).out);
    expect(after.scanned).toEqual({ journals: 17, postings: 55, balances: 16 });
    expect(after.deep).toEqual({ ...deep, futureEvents: [] });

    await kept.close();

    // Another program opens it in the same way.
    const ledger = orThrow(await open(where));
    expect(orThrow(await verify(ledger))).toMatchObject({
      findings: [{ code: "parkedEvents" }],
      journals: 17,
    });

    // What came later than the ledger is told to it like everything else.
    const [{ group, member: from } = noBalance(), { member: to } = noBalance()] = orThrow(
      await balances(ledger),
    );
    const told = { at: "2026-12-21T09:00:00.000Z", group, date: "2026-12-21" };
    const [exchange, expense] = [randomUUID(), randomUUID()];
    const changed = { amount: { currency: "JPY", minor: 2000n }, into: "INR", rate: "0.58" };
    const total = { currency: "INR", minor: 101n };
    const recorded = await record(ledger, {
      events: [
        { ...told, type: "exchange.recorded", id: randomUUID(), exchange, from, to, ...changed },
        {
          ...told,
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
    expect(orThrow(await deliver(ledger, { at: told.at, seed: "later" }))).toMatchObject({
      applied: 2,
    });
    const rupees = orThrow(await balances(ledger)).filter(({ currency }) => currency === "INR");
    expect(rupees.reduce((sum, { minor }) => sum + minor, 0n)).toBe(0n);
    expect(orThrow(await verify(ledger))).toMatchObject({
      findings: [{ code: "parkedEvents" }],
      journals: 19,
    });
    await ledger.close();
  });
});
