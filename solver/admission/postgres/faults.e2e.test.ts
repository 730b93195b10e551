import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { findPgbouncer, startPooler } from "../../../scripts/servers/pgbouncer.ts";
import { includesNightly, nightly } from "../../../tests/support/nightly.ts";
import { createRulesFile, transfer, useTestServer } from "./database.testing.ts";
import { runJob } from "./fault-worker.testing.ts";

const { server, createDatabase } = await useTestServer();
const pgbouncer = findPgbouncer();

let seed = Number(process.env["TEST_SEED"] ?? 1) + 1000;

function randomBelow(limit: number): number {
  seed = (seed * 48_271) % 2_147_483_647;
  return seed % limit;
}

const [initialBalance, cap, existingKeyCount, seatCount] = [100, 250, 8, 70];

/** The table starts with two more keys, which only the opening transfers use. */
const initialKeyCount = existingKeyCount + 2;

/** Only admission enforces the bounds. A check that always passes counts the violations, as a trigger would rule out guarded writes. */
const schema = `
create table accounts (account text primary key, balance bigint not null, lock_version int not null default 0);
insert into accounts select 'k' || g, ${initialBalance} from generate_series(0, ${initialKeyCount - 1}) as g;
create table plain_transfers (source text, target text, amount int);
create table history (position serial, id text, account text, delta bigint, before bigint, after bigint);
create table outbox (id text);
create sequence violations;
create table venue (used int check (case when used <= ${seatCount} then true else nextval('violations') > 0 end));
insert into venue values (0);
alter table accounts add check (case when balance between 0 and ${cap} then true else nextval('violations') > 0 end)`;

const writes = [
  `insert into history (id, account, delta, before, after)
   select operation_id, account, delta, balance_before, balance_after from admitted order by ordinal, leg`,
];

/** Every transfer takes one of the venue's seats, whichever rows it names. */
const sharedLimit = {
  conditions: { room: { sql: `(select used < ${seatCount} from venue)` } },
  writesPer: "operation",
  writes: [
    ...writes,
    "update venue set used = used + (select count(distinct ordinal) from admitted)",
  ],
};

const limits = { floor: { atLeast: 0 }, cap: { atMost: cap } };

/** Most transfers contend for the existing keys. The others create new keys throughout the run. */
const contendedTransfers = Array.from({ length: 360 }, (_, index) => {
  const pickKey = () =>
    randomBelow(5) > 0 ? `k${randomBelow(existingKeyCount)}` : `new${Math.floor(index / 30)}`;
  return transfer(`t${index}`, pickKey(), pickKey(), 1 + randomBelow(60));
});

/** Each worker starts with transfers of its own that always fit, so that guarded writes commit under any timing. */
const openingTransfers = [0, 1, 2].map((worker) =>
  [0, 1, 2, 3].map((index) =>
    transfer(`o${worker}-${index}`, `k${existingKeyCount}`, `k${existingKeyCount + 1}`, 1),
  ),
);

const operations = [...openingTransfers.flat(), ...contendedTransfers];

// A prepared statement is sent by name. Behind a pooler it has none, and its text is sent each time.
const isWrite = (bytes: Buffer) =>
  ["write\0", "with recorded as", "loop\0", "select pg_temp."].some((text) => bytes.includes(text));
const isGuardedWrite = (bytes: Buffer) =>
  bytes.includes("guarded\0") || bytes.includes("verdict as materialized");

/** Returns the socket of the server, or of a new pooler in front of it. */
async function openRoute(route: string, user: string): Promise<string> {
  if (route === "directly") return join(server.directory, ".s.PGSQL.5432");
  // Each worker needs a second connection to check a silent one.
  const pooler = await startPooler(pgbouncer ?? "", server, { connections: 6, user });
  onTestFinished(pooler.stop);
  return pooler.socketPath;
}

/**
 * Starts a proxy to a socket that drops the connection in some batches: before the write, before COMMIT or after
 * COMMIT. It also drops it before or after some guarded writes. At the first batch's COMMIT, the connection stays
 * open but falls silent.
 */
async function startFaultyProxy(directory: string, socketPath: string) {
  const disconnectCounts = { beforeWrite: 0, beforeCommit: 0, afterCommit: 0 };
  const silence = { silentConnections: 0 };
  const guardedFaults = createGuardedFaults();
  let batches = 0;
  // Each reconnection starts a backend, so only the nightly run drops connections until the end.
  const nextCyclePosition = () =>
    includesNightly || Math.min(...Object.values(disconnectCounts)) < 3 ? batches++ % 9 : undefined;
  const proxy = createServer((client) => {
    const backend = connect(socketPath);
    const disconnect = (): void => {
      client.destroy();
      backend.destroy();
    };
    for (const socket of [client, backend]) socket.on("error", disconnect).on("close", disconnect);
    let cyclePosition: number | undefined;
    let isCommitting = false;
    let isGuarded = false;
    let hasWritten = false;
    client.on("data", (bytes: Buffer) => {
      hasWritten ||= isWrite(bytes);
      if (silence.silentConnections > 0 || !hasWritten || !bytes.includes("commit\0")) return;
      silence.silentConnections += 1;
      // Nothing that is written from now on is sent.
      backend.cork();
    });
    client.on("data", (bytes: Buffer) => {
      isGuarded = isGuardedWrite(bytes);
      // The next listener then writes to a closed socket.
      if (isGuarded && guardedFaults.dropsStatement()) disconnect();
    });
    client.on("data", (bytes: Buffer) => {
      if (bytes.includes("begin isolation")) cyclePosition = nextCyclePosition();
      const isCommit = bytes.includes("commit\0");
      if (cyclePosition === 2 && isWrite(bytes)) disconnectCounts.beforeWrite += 1;
      else if (cyclePosition === 5 && isCommit) disconnectCounts.beforeCommit += 1;
      else {
        isCommitting = cyclePosition === 8 && isCommit;
        return void backend.write(bytes);
      }
      return disconnect();
    });
    backend.on("data", (bytes: Buffer) => {
      if (isGuarded && bytes.includes("\x04true") && guardedFaults.dropsReply())
        return disconnect();
      if (!isCommitting) return void client.write(bytes);
      disconnectCounts.afterCommit += 1;
      return disconnect();
    });
  });
  await once(proxy.listen(join(directory, ".s.PGSQL.5432")), "listening");
  onTestFinished(() => void proxy.close());
  return { disconnectCounts, silence, guardedCounts: guardedFaults.counts };
}

/** Chooses the guarded writes to lose. Each loss delays its worker by a second, so there are only a few. */
function createGuardedFaults() {
  const counts = { sent: 0, committed: 0, lostStatements: 0, lostReplies: 0 };
  return {
    counts,
    dropsStatement: () =>
      [5, ...nightly(25)].includes(++counts.sent) && ++counts.lostStatements > 0,
    dropsReply: () =>
      [2, ...nightly(8, 14)].includes(++counts.committed) && ++counts.lostReplies > 0,
  };
}

/** Runs a worker in this process, and returns its verdicts. */
async function runWorker(job: string, onVerdict: () => void): Promise<string[]> {
  const lines: string[] = [];
  await runJob(job, (line) => {
    lines.push(line);
    onVerdict();
  });
  return lines;
}

/** Starts a worker process, and kills it with SIGKILL after `killAfter` verdicts. Returns the verdicts that it printed. */
async function runKilledWorker(
  job: string,
  onVerdict: () => void,
  killAfter: number,
): Promise<string[]> {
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

async function runPlainTransfers(client: pg.Client): Promise<void> {
  for (let count = 0; count < 3; count += 1) await runPlainTransfer(client);
}

/**
 * Makes one transfer as an ORM with optimistic locking does: it reads without locks, and writes absolute balances if the
 * versions are unchanged. `pause` lets batches commit in between. Returns whether a version had changed.
 */
async function runOptimisticTransfer(client: pg.Client, pause: Promise<void>): Promise<boolean> {
  const first = randomBelow(existingKeyCount - 1);
  const [source, target] = [`k${first}`, `k${first + 1}`];
  const read = "select * from accounts where account in ($1, $2) order by account";
  const { rows } = await client.query(read, [source, target]);
  await pause;
  const change = `update accounts set balance = $2::bigint, lock_version = lock_version + 1
    where account = $1 and lock_version = $3 and $2::bigint between 0 and ${cap}`;
  let changedCount = 0;
  try {
    await client.query("begin");
    for (const { account, balance, lock_version: version } of rows) {
      const values = [account, Number(balance) + (account === source ? -1 : 1), version];
      changedCount += (await client.query(change, values)).rowCount ?? 0;
    }
    await client.query("insert into plain_transfers values ($1, $2, 1)", [source, target]);
    await client.query(changedCount === 2 ? "commit" : "rollback");
  } catch (error) {
    expect(error).toMatchObject({ code: "40P01" });
    await client.query("rollback");
  }
  return changedCount < 2;
}

/** Returns writers that are paced by the verdicts, so that they overlap with batches and do not spin while workers start. */
function createSqlWriters(plain: pg.Client, optimistic: pg.Client) {
  let plainRun: Promise<void> | undefined;
  let optimisticRun: Promise<void> | undefined;
  let resume = (): void => undefined;
  let [verdictCount, staleCount] = [0, 0];
  return {
    onVerdict: (): void => {
      plainRun ??= runPlainTransfers(plain).then(() => {
        plainRun = undefined;
      });
      verdictCount += 1;
      if (verdictCount % 20 === 0) resume();
      optimisticRun ??= runOptimisticTransfer(
        optimistic,
        new Promise((resolve) => {
          resume = resolve;
        }),
      ).then((isStale) => {
        staleCount += Number(isStale);
        optimisticRun = undefined;
      });
    },
    /** Waits for the writers, and returns how often the optimistic one met a changed version. */
    finish: async (): Promise<number> => {
      resume();
      await Promise.all([plainRun, optimisticRun]);
      return staleCount;
    },
  };
}

/** Checks that the history was committed exactly with the applied operations. */
async function expectHistory(
  sql: (text: string) => Promise<readonly unknown[][]>,
  recorded: ReadonlySet<unknown>,
) {
  const applied = operations.filter(({ id }) => recorded.has(id));
  const legs = applied.flatMap(({ id, input: { source, target, amount } }) => [
    `${id} ${source} -${amount}`,
    `${id} ${target} ${amount}`,
  ]);
  const history = await sql("select concat_ws(' ', id, account, after - before) from history");
  expect(history.flat().toSorted()).toEqual(legs.toSorted());
  // Only batches change the new keys, so their history has no gaps.
  const gaps = `select from (select before, lag(after, 1, 0::bigint) over (partition by account order by position)
    from history where account like 'new%') as legs where before <> lag`;
  expect(await sql(gaps)).toEqual([]);
}

/**
 * Makes one transfer in plain SQL, if it keeps both balances within their bounds. It locks its source row first, so it
 * can deadlock with a batch.
 */
async function runPlainTransfer(client: pg.Client): Promise<void> {
  const [source, target, amount] = [
    `k${randomBelow(existingKeyCount)}`,
    `k${randomBelow(existingKeyCount)}`,
    1 + randomBelow(60),
  ];
  const change = `update accounts set balance = balance + $2, lock_version = lock_version + 1
    where account = $1 and balance + $2 between 0 and ${cap}`;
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

const workloads = [
  ["in transactions, with its history and outbox rows", { newKeys: 0, writes }, 240, "callback"],
  ...nightly(["under a shared limit", sharedLimit, 150, "callback"]),
  ["in operation loops, under a shared limit", sharedLimit, 240, "loop"],
  [
    "in guarded writes and their fallback, with its history",
    { newKeys: 0, writes },
    120,
    "guarded",
  ],
] as const;

const routes = ["directly", "behind PgBouncer"];

test.for(routes.flatMap((route) => workloads.map((workload) => [route, ...workload] as const)))(
  "despite killed workers, dropped and silent connections and concurrent SQL writers, admitters that connect %s apply each id exactly once %s",
  async ([route, , rules, transferCount, path], { skip }) => {
    const hasOutbox = path === "callback";
    skip(route !== "directly" && pgbouncer === undefined);
    const db = await createDatabase(schema);
    const directory = mkdtempSync(join(tmpdir(), "yichus-faults-"));
    onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
    const socketPath = await openRoute(route, db.role);
    const { disconnectCounts, silence, guardedCounts } = await startFaultyProxy(
      directory,
      socketPath,
    );
    const options = {
      sources: [createRulesFile({ limits, ...rules })],
      // Small batches often fit.
      batchMax: path === "guarded" ? 2 : undefined,
      database: `postgres://${db.role}@/postgres?host=${directory}&keepalives_idle=1`,
      table: "accounts",
      keyColumn: "account",
      balanceColumn: "balance",
      idsTable: "yichus_applied_accounts_balance",
    };
    const sqlWriter = await db.connect();
    const { onVerdict, finish } = createSqlWriters(sqlWriter, await db.connect());
    // Small batches need fewer transfers to meet each fault.
    const transfers = contendedTransfers.slice(0, includesNightly ? undefined : transferCount);
    // The others start once the process runs, so that they overlap with it.
    const { promise: started, resolve: onStart } = Promise.withResolvers<void>();
    // Each contended transfer belongs to two of the three workers, and a restarted worker submits everything again.
    const services = openingTransfers.map(async (opening, worker) => {
      const job = join(directory, `${worker}.json`);
      const assigned = [...opening, ...transfers.filter((_, index) => index % 3 !== worker)];
      writeFileSync(job, JSON.stringify({ options, operations: assigned, hasOutbox }));
      if (worker > 0 && !includesNightly) return started.then(() => runWorker(job, onVerdict));
      const onProcessVerdict = (): void => {
        onStart();
        onVerdict();
      };
      const killAfter = 30 + randomBelow(transfers.length / 4);
      const beforeKill = await runKilledWorker(job, onProcessVerdict, killAfter);
      return [...beforeKill, ...(await runWorker(job, onVerdict))];
    });
    const verdicts = (await Promise.all(services)).flat().map((line) => line.split(":"));
    const staleVersions = await finish();

    const getIdsWithVerdict = (verdict: string) =>
      verdicts.flatMap(([id, actualVerdict]) => (actualVerdict === verdict ? [id] : []));
    const recorded = new Set(
      (await db.sql("select id from yichus_applied_accounts_balance")).flat(),
    );
    const [admitted, alreadyApplied] = [
      getIdsWithVerdict("admitted"),
      getIdsWithVerdict("already applied"),
    ];
    expect([...admitted, ...alreadyApplied].filter((id) => !recorded.has(id))).toEqual([]);
    expect(new Set(admitted).size).toBe(admitted.length);
    expect(new Set([...admitted, ...alreadyApplied])).toEqual(recorded);

    await expectHistory(db.sql, recorded);
    if (hasOutbox)
      expect((await db.sql("table outbox")).flat().toSorted()).toEqual([...recorded].toSorted());
    if (rules === sharedLimit) expect(recorded.size).toBe(seatCount);

    const plainRows = (await sqlWriter.query("table plain_transfers")).rows;
    const expected = new Map(
      Array.from({ length: initialKeyCount }, (_, index) => [`k${index}`, initialBalance]),
    );
    const applied = operations.filter(({ id }) => recorded.has(id)).map(({ input }) => input);
    for (const { source, target, amount } of [...applied, ...plainRows]) {
      expected.set(source, (expected.get(source) ?? 0) - amount);
      expected.set(target, (expected.get(target) ?? 0) + amount);
    }
    const rows = await db.sql("select account, balance::int from accounts");
    expect(Object.fromEntries(rows)).toEqual(Object.fromEntries(expected));
    expect(await db.sql("select sum(balance)::int from accounts")).toEqual([
      [initialKeyCount * initialBalance],
    ]);
    expect(await db.sql("select is_called from violations")).toEqual([[false]]);

    const eventCounts = {
      ...disconnectCounts,
      ...silence,
      ...(path === "guarded" ? guardedCounts : {}),
      staleVersions,
      plain: plainRows.length,
      deferred: getIdsWithVerdict("deferred").length,
    };
    expect(Object.entries(eventCounts).filter(([, count]) => count === 0)).toEqual([]);
  },
);
