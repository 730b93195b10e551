import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { rules, testServer, transfer } from "./database.testing.ts";

const { server, database } = await testServer();

let seed = Number(process.env["TEST_SEED"] ?? 1) + 1000;

function below(limit: number): number {
  seed = (seed * 48_271) % 2_147_483_647;
  return seed % limit;
}

const [opening, cap, existing] = [100, 250, 8];

/** The table has no constraints, so only admission keeps the bounds. A trigger records what breaks them. */
const schema = `
create table accounts (account text primary key, balance bigint not null);
insert into accounts select 'k' || g, ${opening} from generate_series(0, ${existing - 1}) as g;
create table plain_transfers (source text, target text, amount int);
create table violations (like accounts);
create function record() returns trigger language plpgsql as $$
  begin insert into violations values (new.*); return null; end $$;
create trigger record after insert or update on accounts
  for each row when (new.balance not between 0 and ${cap}) execute function record()`;

const limits = { floor: { atLeast: 0 }, cap: { atMost: cap } };

/** Most transfers contend for the existing keys. The others keep creating keys. */
const operations = Array.from({ length: 360 }, (_, at) => {
  const key = () => (below(5) > 0 ? `k${below(existing)}` : `new${Math.floor(at / 30)}`);
  return transfer(`t${at}`, key(), key(), 1 + below(60));
});

/** Forwards to the server, but cuts connections during batches: before a write, before COMMIT or after it. */
async function faultyProxy(folder: string) {
  const cuts = { beforeWrite: 0, beforeCommit: 0, afterCommit: 0 };
  let batches = 0;
  const proxy = createServer((client) => {
    const backend = connect(join(server.directory, ".s.PGSQL.5432"));
    const cut = (): void => {
      client.destroy();
      backend.destroy();
    };
    for (const socket of [client, backend]) socket.on("error", cut).on("close", cut);
    let fault: number | undefined;
    let isCommitting = false;
    client.on("data", (bytes: Buffer) => {
      if (bytes.includes("begin isolation")) fault = batches++ % 9;
      const isCommit = bytes.includes("commit\0");
      if (fault === 2 && bytes.includes("write\0")) cuts.beforeWrite += 1;
      else if (fault === 5 && isCommit) cuts.beforeCommit += 1;
      else {
        isCommitting = fault === 8 && isCommit;
        return void backend.write(bytes);
      }
      return cut();
    });
    backend.on("data", (bytes: Buffer) => {
      if (!isCommitting) return void client.write(bytes);
      cuts.afterCommit += 1;
      return cut();
    });
  });
  await once(proxy.listen(join(folder, ".s.PGSQL.5432")), "listening");
  onTestFinished(() => void proxy.close());
  return cuts;
}

/** Runs a worker, and kills it with SIGKILL after `killAfter` verdicts. Returns the verdicts that it printed. */
async function work(job: string, onVerdict: () => void, killAfter = -1): Promise<string[]> {
  const script = join(import.meta.dirname, "fault-worker.testing.ts");
  const worker = spawn(process.execPath, [script, job], { stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => void worker.kill("SIGKILL"));
  const exit = once(worker, "exit");
  const lines: string[] = [];
  for await (const line of createInterface(worker.stdout)) {
    onVerdict();
    if (lines.push(line) === killAfter) worker.kill("SIGKILL");
  }
  // On a busy machine, a worker can finish before its output is read.
  expect([0, "SIGKILL"]).toContain((await exit).find((it) => it !== null));
  return lines;
}

async function plainTransfers(client: pg.Client): Promise<void> {
  for (let count = 0; count < 3; count += 1) await plainTransfer(client);
}

/** Makes one guarded transfer in plain SQL. It locks its source first, so it can deadlock with a batch. */
async function plainTransfer(client: pg.Client): Promise<void> {
  const [source, target, amount] = [`k${below(existing)}`, `k${below(existing)}`, 1 + below(60)];
  const change = `update accounts set balance = balance + $2 where account = $1 and balance + $2 between 0 and ${cap}`;
  try {
    await client.query("begin");
    const debit = await client.query(change, [source, -amount]);
    const credit = await client.query(change, [target, amount]);
    await client.query("insert into plain_transfers values ($1, $2, $3)", [source, target, amount]);
    await client.query(debit.rowCount === 1 && credit.rowCount === 1 ? "commit" : "rollback");
  } catch (error) {
    expect(error).toMatchObject({ code: "40P01" });
    await client.query("rollback");
  }
}

test("processes that are killed and disconnected beside a plain SQL writer apply each id exactly once", async () => {
  const db = await database(schema);
  const folder = mkdtempSync(join(tmpdir(), "yichus-faults-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const cuts = await faultyProxy(folder);
  const options = {
    sources: [rules({ limits, newKeys: 0 })],
    database: `postgres://${db.role}@/postgres?host=${folder}`,
    table: "accounts",
    keyColumn: "account",
    balanceColumn: "balance",
  };
  const plain = await db.connect();
  let writing: Promise<void> | undefined;
  // Paced by the verdicts, so that it overlaps with batches and does not spin while workers start.
  const onVerdict = (): void => {
    writing ??= plainTransfers(plain).then(() => {
      writing = undefined;
    });
  };
  // Each operation belongs to two of the three workers, and a restarted worker submits everything again.
  const services = [0, 1, 2].map(async (worker) => {
    const job = join(folder, `${worker}.json`);
    const own = operations.filter((_, at) => at % 3 !== worker);
    writeFileSync(job, JSON.stringify({ options, operations: own }));
    return [...(await work(job, onVerdict, 30 + below(90))), ...(await work(job, onVerdict))];
  });
  const verdicts = (await Promise.all(services)).flat().map((line) => line.split(":"));
  await writing;

  const idsWith = (wanted: string) => verdicts.flatMap(([id, it]) => (it === wanted ? [id] : []));
  const recorded = new Set((await db.sql("select id from yichus_applied_accounts_balance")).flat());
  const [admitted, known] = [idsWith("admitted"), idsWith("already applied")];
  expect([...admitted, ...known].filter((id) => !recorded.has(id))).toEqual([]);
  expect(new Set(admitted).size).toBe(admitted.length);
  expect(new Set([...admitted, ...known])).toEqual(recorded);

  const plainRows = (await plain.query("table plain_transfers")).rows;
  const expected = new Map(Array.from({ length: existing }, (_, at) => [`k${at}`, opening]));
  const applied = operations.filter(({ id }) => recorded.has(id)).map(({ input }) => input);
  for (const { source, target, amount } of [...applied, ...plainRows]) {
    expected.set(source, (expected.get(source) ?? 0) - amount);
    expected.set(target, (expected.get(target) ?? 0) + amount);
  }
  const rows = await db.sql("select account, balance::int from accounts");
  expect(Object.fromEntries(rows)).toEqual(Object.fromEntries(expected));
  expect(await db.sql("select sum(balance)::int from accounts")).toEqual([[existing * opening]]);
  expect(await db.sql("table violations")).toEqual([]);

  const happened = { ...cuts, plain: plainRows.length, deferred: idsWith("deferred").length };
  expect(Object.entries(happened).filter(([, count]) => count === 0)).toEqual([]);
});
