import { setImmediate } from "node:timers/promises";
import { encodeEvents } from "@receipts/formats/ledger/events.ts";
import { expect, test } from "vitest";
import type { PostgresServer } from "../../scripts/servers/postgres.ts";
import * as evenly from "../index.ts";
import { formatServerError } from "../messages/database-messages.ts";
import { runEvenlyWith } from "../testing/evenly.ts";
import { eventsFile, expense, GROUP as group, id } from "../testing/event-fixtures.ts";
import {
  countRows,
  openLedger,
  query,
  setSetting,
  startPair,
  startPrimary,
} from "../testing/replicated-ledger.testing.ts";
import { connect, getCode, now } from "../testing/server-ledgers.testing.ts";
import { openPostgres } from "./postgres.ts";

const { orThrow } = evenly;
const tea = { group, title: "Tea", amount: "9 EUR", paid: "Ann" };
const bill = (number: number) =>
  expense({ event: id(`e${number}`), expense: id(`${number}`), minor: 900n });
const files = [
  { name: "events.json", text: encodeEvents({ ...eventsFile(bill(2)), groups: [] }) },
  { name: "a.csv", text: "Date,Description,Amount,Payer\n2026-10-13,Jam,4 EUR,Ann" },
];
const seeded = (seed: string) => ({ ...now(), seed });
const waitingCommits = "from pg_stat_activity where wait_event = 'SyncRep'";

/** Returns "ok", or the message of the failure. */
type Call = (url: string) => Promise<string>;

const call =
  (run: (ledger: evenly.Ledger) => Promise<evenly.Result<unknown>>): Call =>
  async (url) => {
    const ledger = await openLedger(url);
    const result = await run(ledger).finally(ledger.close);
    return result.ok ? "ok" : result.problem.message;
  };

const command =
  (line: string): Call =>
  async (url) => {
    const { status, err } = await runEvenlyWith({ files }, [...line.split(" "), "--database", url]);
    return status === 0 ? "ok" : err;
  };

const importLine = `import a.csv --own --group ${group} --sheet october`;

const writes: Readonly<Record<string, Call>> = {
  add: call((ledger) => evenly.add(ledger, tea, seeded("add"))),
  addPeople: call((ledger) =>
    evenly.addPeople(ledger, { group: "Flat", members: ["Di"] }, seeded("people")),
  ),
  "record of an event": call((ledger) => evenly.record(ledger, { events: [bill(1)] })),
  "record of a group": call((ledger) => evenly.record(ledger, { groups: eventsFile().groups })),
  apply: command("apply events.json"),
  import: command(importLine),
  "group add": command("group add Flat Di --yes"),
  "rebuild-balances": command("rebuild-balances"),
};

test("under synchronous replication, a repeated write waits for the standby, and nothing else does", async () => {
  const { primary, standby, failOver } = await startPair({ isSynchronous: true });
  const url = primary.url("shop");
  await standby.halt();
  for (const [name, write] of Object.entries(writes)) {
    // As after an interrupted wait, the primary has a commit that the standby lacks.
    expect(await write(`${url}&options=-csynchronous_commit%3Dlocal`), name).toBe("ok");
    // The server reports a canceled wait only by a warning, which this setting suppresses.
    const repeated = write(`${url}&options=-cclient_min_messages%3Derror`);
    await expect.poll(() => observe(repeated, primary), { message: name }).toBe("waits");
    await query(primary, `select pg_cancel_backend(pid) ${waitingCommits}`);
    expect(await repeated, name).toContain("wait for the synchronous standby was canceled");
  }

  const others: Readonly<Record<string, Call>> = {
    preview: call((ledger) => evenly.add(ledger, tea, { ...seeded("add"), preview: true })),
    refusal: call((ledger) => evenly.add(ledger, { ...tea, title: "Soap" }, seeded("add"))),
    "refused event": call((ledger) =>
      evenly.record(ledger, { events: [{ ...bill(1), title: "Soap" }] }),
    ),
    "dry run": command(`${importLine} --dry-run`),
    read: command("balances"),
  };
  for (const [name, other] of Object.entries(others)) {
    const answer = other(url);
    await expect.poll(() => observe(answer, primary), { message: name }).toBe("answered");
  }

  // In a joined transaction, the application's commit waits.
  const client = await connect(url);
  await client.query("begin");
  orThrow(await evenly.add(await evenly.join(client), tea, seeded("add")));
  const commit = client.query("commit");
  await expect.poll(() => observe(commit, primary)).toBe("waits");
  const rows = await countRows(primary, "deliveries");
  await standby.restart();
  expect(await commit).toMatchObject({ command: "COMMIT" });
  await failOver();
  expect(await countRows(standby, "journals")).toBe(3);
  expect(await countRows(standby, "deliveries")).toBe(rows);
});

const repeatable = ["add", "addPeople", "record of an event"].flatMap((name) => writes[name] ?? []);

test("under synchronous replication, a repeated write on a read-only primary waits and succeeds", async () => {
  const { primary, standby } = await startPair({ isSynchronous: true });
  const url = primary.url("shop");
  const calls = [...repeatable, command("rebuild-balances")];
  for (const write of calls) expect(await write(url)).toBe("ok");
  await setSetting(primary, "default_transaction_read_only", "on");
  await standby.halt();
  const answers = Promise.all(calls.map((write) => write(url)));
  await expect.poll(() => observe(answers, primary)).toBe("waits");
  await standby.restart();
  expect(await answers).toEqual(["ok", "ok", "ok", "ok"]);
});

test("without a synchronous standby, a repeated write works on a read-only server that denies pg_is_in_recovery", async () => {
  const server = await startPrimary();
  await query(server, "revoke execute on function pg_is_in_recovery from public");
  const runAll = async () => Promise.all(repeatable.map((write) => write(server.url("shop"))));
  await runAll();
  await setSetting(server, "default_transaction_read_only", "on");
  expect(await runAll()).toEqual(["ok", "ok", "ok"]);
  const ledger = await openLedger(server.url("shop"));
  expect(getCode(await evenly.add(ledger, tea, now()))).toBe("database");
});

test.for([
  ["during a statement", "select pg_sleep(600)"],
  ["between two statements", "select 1 as one"],
] as const)("a read that a standby cancels %s names that cause", async ([when, sql]) => {
  const { primary, standby, catchUp } = await startPair();
  await setSetting(standby, "max_standby_streaming_delay", "0");
  const database = await openPostgres(standby.url("shop"));
  const state = when === "during a statement" ? "active" : "idle in transaction";
  const readers = `pg_stat_activity where usename = 'shop' and query = '${sql}' and state = '${state}'`;
  const read = database.transaction("snapshot", async (session) => {
    await session.query("select from journals");
    // The session reports a failure again at its next statement.
    const reading = session.query(sql).catch(() => undefined);
    await expect.poll(() => countRows(standby, readers)).toBe(1);
    await query(primary, "begin; lock table journals; create table flushes (); commit");
    await catchUp();
    await reading;
    await session.query("select from journals");
  });
  const message = await read.catch(formatServerError).finally(database.close);
  expect(message).toMatch(/conflict with recovery.*max_standby_streaming_delay/);
});

/** Says whether a call has returned, or whether a commit waits for the standby. */
async function observe(answer: Promise<unknown>, primary: PostgresServer): Promise<string> {
  const waiting = await query(primary, `select ${waitingCommits}`);
  const unanswered = setImmediate(waiting.length > 0 ? "waits" : "runs");
  return Promise.race([answer.then(() => "answered"), unanswered]);
}
