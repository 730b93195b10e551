import { describe, expect, onTestFinished, test } from "vitest";
import { includesNightly } from "../../tests/support/nightly.ts";
import { retryParked } from "../delivery/parked.ts";
import { relayRound } from "../delivery/relay.ts";
import { add, consume, deliver, edit, entries, type Ledger, orThrow, verify } from "../index.ts";
import { registerDatabase } from "../operations/base/result.ts";
import { useConnections } from "../testing/connections.testing.ts";
import { runEvenly } from "../testing/evenly.ts";
import { expense, GROUP, id, testIdsAndClock } from "../testing/event-fixtures.ts";
import {
  countRows,
  insertEvents,
  openLedger,
  query,
  startPair,
  startPrimary,
} from "../testing/replicated-ledger.testing.ts";
import { getCode, now } from "../testing/server-ledgers.testing.ts";
import { createStatementProbe } from "../testing/statement-probe.ts";
import { readUpgradingSql } from "../testing/upgrading-page.testing.ts";
import type { Database } from "./database.ts";
import { openPostgres } from "./postgres.ts";

const { connect } = await useConnections();
const idsAndClock = testIdsAndClock("timeline");
const bill = (number: number, version = 1) =>
  expense({ event: id(`e${number}${version}`), expense: id(`${number}`), minor: 900n, version });

describe("a promotion between two transactions of the relay", () => {
  // The standby has the first event, and lacks the second.
  test.for([
    ["the read", "pooled"],
    ["the delivery", "direct"],
    ...(includesNightly
      ? ([
          ["the read", "direct"],
          ["the delivery", "pooled"],
        ] as const)
      : []),
  ] as const)("after %s on a %s connection fails the batch", async ([step, kind]) => {
    const pair = await startPair();
    const url = kind === "pooled" ? await pair.startPgbouncer() : pair.address;
    await insertEvents(pair.primary, bill(1));
    await pair.cutOff();
    // A lost last event would keep the checkpoint from being saved, whatever the timeline.
    if (step === "the read") await insertEvents(pair.primary, bill(2));
    const isTime = async (result: unknown) =>
      step === "the read"
        ? Array.isArray(result) && result.some((row) => row.payload !== undefined)
        : (await countRows(pair.primary, "journals")) > 0;
    const database = interrupt(await open(url), isTime, pair.failOver);
    await expect(relayRound(database, { idsAndClock })).rejects.toThrow("standby was promoted");
    const ledger = await openLedger(url);
    expect(orThrow(await deliver(ledger, now()))).toMatchObject({ applied: 1 });
    expect(orThrow(await verify(ledger))).toMatchObject({ journals: 1, findings: [] });
  });
});

test("parked retry applies no event that a promotion has lost", async () => {
  const pair = await startPair();
  await pair.cutOff();
  const database = await open(pair.address);
  await insertEvents(pair.primary, bill(1, 2));
  await relayRound(database, { idsAndClock, retryMs: 0 });
  const interrupted = interrupt(database, async () => true, pair.failOver);
  await expect(retryParked(interrupted, bill(1, 2).id, idsAndClock)).rejects.toThrow("promoted");
  expect(await countRows(pair.standby, "parked_events")).toBe(0);
});

test("a consumer receives a batch again if a standby is promoted while its handler runs", async () => {
  const pair = await startPair();
  const ledger = await openLedger(pair.address);
  await insertEvents(pair.primary, bill(1));
  expect(await receive(ledger)).toEqual([bill(1).id]);
  await insertEvents(pair.primary, bill(2));
  await pair.cutOff();
  expect(await consume(ledger, { consumer: "mail" }, pair.failOver)).toMatchObject({
    problem: { code: "database", message: expect.stringContaining("standby was promoted") },
  });
  await insertEvents(pair.standby, bill(3));
  expect(await receive(ledger)).toEqual([bill(2).id, bill(3).id]);
});

test("a consumer advances across a restart, but not to an event that a crash has lost", async () => {
  const server = await startPrimary({ synchronous_commit: "off", wal_writer_delay: "10s" });
  const ledger = await openLedger(server.url("shop"));
  await insertEvents(server, bill(1));
  const restart = () => server.halt().then(server.restart);
  expect(getCode(await consume(ledger, { consumer: "mail" }, restart))).toBe("ok");
  await query(server, "checkpoint");
  // The WAL writer is the only process that would write the next commits.
  const sql = "select pid from pg_stat_activity where backend_type = 'walwriter'";
  process.kill(Number((await query(server, sql))[0]?.["pid"]), "SIGSTOP");
  await insertEvents(server, bill(2), bill(3), bill(4));
  const crash = async () => {
    await server.kill().then(server.restart);
    await insertEvents(server, bill(5), bill(6), bill(7), bill(8));
  };
  await consume(ledger, { consumer: "mail" }, crash);
  expect(await receive(ledger)).toEqual([5, 6, 7, 8].map((number) => bill(number).id));
});

test("the relay and a consumer work on a server that hides its timeline", async () => {
  const server = await startPrimary();
  const functions = "pg_walfile_name, pg_control_checkpoint, pg_control_recovery";
  await query(server, `revoke execute on function ${functions} from public`);
  const ledger = await openLedger(server.url("shop"));
  await insertEvents(server, bill(1));
  expect(orThrow(await deliver(ledger, now()))).toMatchObject({ applied: 1 });
  expect(await receive(ledger)).toEqual([bill(1).id]);
});

test("a direct connection reads its timeline only once", async () => {
  const probe = createStatementProbe();
  const ledger: Ledger = { close: async () => undefined };
  registerDatabase(ledger, await connect("direct", { probe }));
  const countReads = async () =>
    (await probe.run(() => receive(ledger))).sent.filter((sql) => /timeline/.test(sql)).length;
  expect([await countReads(), await countReads()]).toEqual([1, 0]);
});

test("the upgrade guide finds and delivers the events that lie before the relay's checkpoint", async () => {
  const server = await startPrimary();
  await insertEvents(server, bill(1), bill(2));
  await receive(await openLedger(server.url("shop")));
  await query(server, "update relay_checkpoints set consumer = 'ledger'");
  const relay = async () => (await runEvenly("relay", "--database", server.url("shop"))).out;
  expect(await relay()).toContain("0 applied");
  const [find = "", repair = ""] = readUpgradingSql("Earlier failovers");
  expect(await query(server, find)).toHaveLength(2);
  await query(server, repair);
  expect(await relay()).toContain("2 applied");
  expect(await query(server, find)).toEqual([]);
});

test("a form whose log number a failover has given to another change edits nothing", async () => {
  const pair = await startPair();
  const ledger = await openLedger(pair.address);
  const openForm = async (title: string) => {
    const entry = orThrow(await entries(ledger, { group: GROUP })).find((it) => it.title === title);
    if (!entry?.form) throw new Error(`${title} has no form`);
    return { number: entry.number, form: entry.form };
  };
  /** Changes the amount of Rent, adds another expense, and opens both forms. */
  const changeAndOpen = async (amount: string, title: string) => {
    orThrow(await edit(ledger, { group: GROUP, entry: "Rent", amount }, now()));
    orThrow(await add(ledger, { group: GROUP, title, amount, paid: "Ann" }, now()));
    return [await openForm("Rent"), await openForm(title)] as const;
  };
  orThrow(await add(ledger, { group: GROUP, title: "Rent", amount: "9 EUR", paid: "Ann" }, now()));
  await pair.cutOff();
  const [lostEdit, lostEntry] = await changeAndOpen("11 EUR", "Taxi");
  await pair.failOver();
  const [rent, soap] = await changeAndOpen("77 EUR", "Soap");
  expect([lostEdit.number, lostEntry.number]).toEqual([rent.number, soap.number]);
  for (const { form } of [lostEdit, lostEntry])
    expect(await edit(ledger, form, now())).toMatchObject({ problem: { code: "no_entry" } });
  orThrow(await edit(ledger, { ...soap.form, title: "Towels" }, now()));
  expect(orThrow(await entries(ledger, { group: GROUP }))).toMatchObject([
    { title: "Towels", total: { minor: 7700n } },
    { title: "Rent", total: { minor: 7700n } },
  ]);
});

async function open(url: string): Promise<Database> {
  const database = await openPostgres(url);
  onTestFinished(database.close);
  return database;
}

/** Wraps a database so that `action` runs after the first transaction whose result meets a condition. */
function interrupt(
  database: Database,
  isTime: (result: unknown) => Promise<boolean>,
  action: () => Promise<void>,
): Database {
  let isDone = false;
  return {
    ...database,
    transaction: async (mode, work, hints) => {
      const result = await database.transaction(mode, work, hints);
      if (isDone || !(await isTime(result))) return result;
      isDone = true;
      await action();
      return result;
    },
  };
}

/** Returns the ids of the events that the consumer `mail` receives next. */
async function receive(ledger: Ledger): Promise<readonly string[]> {
  const ids: string[] = [];
  const handle = async (events: readonly { id: string }[]) => {
    ids.push(...events.map((event) => event.id));
  };
  orThrow(await consume(ledger, { consumer: "mail" }, handle));
  return ids;
}
