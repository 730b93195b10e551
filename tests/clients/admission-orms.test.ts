import { execFileSync } from "node:child_process";
import {
  appendFileSync,
  copyFileSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import pg from "pg";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { expectNoRace } from "../../race/expect-no-race.ts";
import { installOnDemand } from "../../scripts/dependencies/install-on-demand.ts";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "../../solver/admission/postgres/database.testing.ts";
import {
  openAdmitter,
  type TransactionClient,
  type WriteCallback,
} from "../../solver/admission/postgres/index.ts";
import { parseCodeBlocks } from "../packages/code-blocks.ts";
import { nightly } from "../support/nightly.ts";
import { describeJoinedOrms } from "./ledger-orms.conformance.ts";

type Orm = {
  readonly insert: (id: string) => Promise<unknown>;
  readonly transaction: (work: (tx: Orm) => Promise<unknown>, level?: string) => Promise<unknown>;
};

const names = ["Prisma", "Drizzle", "Knex", "Kysely"];
const application = "tests/clients/applications/admission-orms";
const [drizzleIds, prismaIds, tables, ...examples] = parseCodeBlocks(
  readFileSync("docs/admit/orms.md", "utf8"),
);
const project = mkdtempSync(path.join(tmpdir(), "yichus-orms-"));
const load = createRequire(path.join(project, "package.json"));

// Prisma qualifies its tables with `public`, so these tests have their own database instead of a schema.
const { server, admin } = await useTestServer();
const database = server.url("postgres", "orms");
const owner = new pg.Client(database);

beforeAll(async () => {
  const packages = installOnDemand(application, "the ORMs and drizzle-kit");
  symlinkSync(packages, path.join(project, "node_modules"));
  for (const name of ["package.json", "schema.prisma", "orms.mjs"])
    copyFileSync(path.join(application, name), path.join(project, name));
  for (const name of ["schema", "entities"])
    copyFileSync(path.join(application, `${name}.mjs`), path.join(project, `${name}.ts`));
  appendFileSync(path.join(project, "schema.prisma"), prismaIds?.text ?? "");
  for (const { section, text } of examples)
    writeFileSync(path.join(project, `${section}.ts`), text);
  const prisma = path.join(packages, "prisma/build/index.js");
  // Otherwise Prisma checks for updates, and downloads its migration engine although `generate` does not run it.
  const env = {
    ...process.env,
    CHECKPOINT_DISABLE: "1",
    PRISMA_SCHEMA_ENGINE_BINARY: "/bin/false",
  };
  execFileSync(process.execPath, [prisma, "generate"], { cwd: project, env, stdio: "pipe" });
  await admin.query("create database orms");
  await owner.connect();
});

beforeEach(async () => {
  await owner.query(
    `drop schema public cascade; create schema public; ${accountsTableSql}; ${tables?.text}`,
  );
});

afterAll(async () => {
  await owner.end();
  rmSync(project, { recursive: true, force: true });
});

async function open(write?: WriteCallback, onNotice = (_message: string): void => undefined) {
  const table = { database, table: "accounts", keyColumn: "account", balanceColumn: "balance" };
  const sources = [createRulesFile()];
  const admitter = await openAdmitter({ ...table, sources, write, onNotice });
  onTestFinished(admitter.close);
  return admitter;
}

async function select(text: string): Promise<readonly string[]> {
  const { rows } = await owner.query({ text: `${text} order by 1, 2`, rowMode: "array" });
  return rows.map((row) => row.join(" ").trim());
}

const readOrders = () => select("select id, '' from orders");
const readBalances = () => select("select account, balance from accounts");

describe.for([...names, "TypeORM"])("the manual's callback for %s", (name) => {
  test("commits its rows with the balances, and none of an operation that fails", async () => {
    await owner.query("alter table lines add check (amount < 50)");
    const { submit } = await open(load(`./${name}.ts`).write);
    const batch = [5, 70, 999, 7].map((amount) => transfer(`t${amount}`, "ann", "bo", amount));
    expect(await collectOutcomes(batch.map(submit))).toEqual([
      "admitted",
      "operation",
      "deferred",
      "admitted",
    ]);
    expect(await readOrders()).toEqual(["t5", "t7"]);
    expect(await select("table lines")).toEqual(["t5 ann -5", "t5 bo 5", "t7 ann -7", "t7 bo 7"]);
    expect(await readBalances()).toEqual(["ann 188", "bo 72", "cy 40"]);
  });

  test("waits for a locked row without stalling the other operations", async () => {
    const { submit } = await open(load(`./${name}.ts`).write);
    await owner.query("begin; insert into orders values ('blocked')");
    const blocked = submit(transfer("blocked", "ann", "bo", 1));
    const others = ["a", "b"].map((id) => submit(transfer(id, "ann", "bo", 1)));
    const outcomes = await collectOutcomes(others);
    await owner.query("rollback");
    expect([...outcomes, (await blocked).verdict]).toEqual(Array(3).fill("admitted"));
    expect(await readOrders()).toEqual(["a", "b", "blocked"]);
  });
});

const ignore = () => undefined;
const insertTwice = async (tx: Orm, id: string) => [await tx.insert(id), await tx.insert(id)];
const insertInTransaction = (db: Orm, id: string, level?: string) =>
  db.transaction(async (tx) => void (await tx.insert(id)), level);

/** Each case has the orders that it leaves, or the error of the operation. */
const cases: readonly [string, (db: Orm) => Promise<unknown>, readonly string[] | RegExp][] = [
  ["commits a transaction", (db) => insertInTransaction(db, "a"), ["a"]],
  ["asks for read committed", (db) => insertInTransaction(db, "a", "read committed"), ["a"]],
  [
    "runs queries at once",
    (db) => Promise.all([..."abcdefghijkl"].map(db.insert)),
    [..."abcdefghijkl"],
  ],
  [
    "catches the error of a transaction",
    async (db) => {
      await db.transaction((tx) => insertTwice(tx, "a")).catch(ignore);
      await db.insert("b");
    },
    ["b"],
  ],
  [
    "catches the error of a nested transaction",
    (db) =>
      db.transaction(async (tx) => {
        await tx.insert("a");
        await tx.transaction((nested) => insertTwice(nested, "b")).catch(ignore);
        await tx.insert("c");
      }),
    ["a", "c"],
  ],
  [
    "throws after a commit",
    (db) => insertInTransaction(db, "a").then(() => Promise.reject(new Error("too late"))),
    /too late/,
  ],
  [
    "catches an error outside a transaction",
    (db) => insertTwice(db, "a").catch(ignore),
    /duplicate key/,
  ],
  [
    "commits after a caught error",
    (db) => db.transaction((tx) => insertTwice(tx, "a").catch(ignore)).catch(ignore),
    /duplicate key/,
  ],
  [
    "asks for serializable",
    (db) => insertInTransaction(db, "a", "serializable").catch(ignore),
    /is read committed; remove the isolation level/,
  ],
  [
    "runs transactions at once",
    (db) => Promise.allSettled(["a", "b"].map((id) => insertInTransaction(db, id))),
    /BEGIN while another of its transactions was open.*Promise\.all/,
  ],
];

describe.for([
  ...names,
  "Drizzle without a pool",
  ...nightly("TypeORM", "Knex without a pool", "Kysely without a pool"),
])("a callback with %s", (name) => {
  test.for(cases)("that %s commits all or nothing", async ([, work, expected]) => {
    const connect: (client: TransactionClient) => Orm | Promise<Orm> =
      load("./orms.mjs").orms[name];
    const { submit } = await open(async (_, client) => work(await connect(client)));
    const outcome = await submit(transfer("t", "ann", "bo", 1)).then(
      ({ verdict }) => verdict,
      String,
    );
    expect([outcome, await readOrders(), (await readBalances())[0]]).toEqual(
      expected instanceof RegExp
        ? [expect.stringMatching(expected), [], "ann 200"]
        : ["admitted", expected, "ann 199"],
    );
  });
});

test("Prisma recognizes a constraint's error, which becomes the cause of the operation's error", async () => {
  const connect: (client: TransactionClient) => Orm = load("./orms.mjs").orms.Prisma;
  const { submit } = await open((_, client) =>
    connect(client).transaction((tx) => insertTwice(tx, "a")),
  );
  await expect(submit(transfer("t", "ann", "bo", 1))).rejects.toMatchObject({
    code: "operation",
    cause: { code: "P2002" },
  });
});

test("the manual's callback for Prisma writes a large batch without a subtransaction for each operation", async () => {
  const { submit } = await open(load("./Prisma.ts").write);
  const ids = Array.from({ length: 70 }, (_, index) => `t${index}`);
  await Promise.all(ids.map((id) => submit(transfer(id, "ann", "bo", 1))));
  expect(await readOrders()).toHaveLength(ids.length);
  expect((await select("select distinct xmin::text, '' from orders")).length).toBeLessThan(5);
});

describe("the manual's declaration of the ids table", () => {
  const payment = transfer("rent", "ann", "bo", 10);

  async function deliver(onNotice?: (message: string) => void) {
    const { submit, close } = await open(undefined, onNotice);
    return (await submit(payment).finally(close)).verdict;
  }

  /** Makes the database match a schema with the accounts and the ids table. */
  function pushWithDrizzleKit(): void {
    const accounts = `import { bigint } from "drizzle-orm/pg-core";
      export const accounts = pgTable("accounts", {
        account: text().primaryKey(), balance: bigint({ mode: "bigint" }).notNull(), note: text().default("kept"),
      });`;
    writeFileSync(path.join(project, "pushed.ts"), `${drizzleIds?.text}\n${accounts}`);
    const kit = path.join(project, "node_modules/drizzle-kit/bin.cjs");
    const options = ["--dialect=postgresql", "--schema=pushed.ts", `--url=${database}`];
    execFileSync(process.execPath, [kit, "push", "--force", ...options], {
      cwd: project,
      stdio: "pipe",
    });
  }

  test.for(["drizzle-kit", "yichus"])(
    "for Drizzle keeps the ids through push --force, in a table that %s created",
    async (creator) => {
      // Otherwise drizzle-kit asks whether the new table is one of these, renamed.
      await owner.query("drop table lines, orders");
      if (creator === "drizzle-kit") pushWithDrizzleKit();
      const notices: string[] = [];
      expect(await deliver((each) => notices.push(each))).toBe("admitted");
      expect(notices).toEqual(creator === "yichus" ? [expect.stringContaining("declare")] : []);
      await owner.query("create table undeclared as select 1 as n");
      pushWithDrizzleKit();
      expect(
        await select("select tablename, '' from pg_tables where schemaname = 'public'"),
      ).toEqual(["accounts", "yichus_applied_accounts_balance"]);
      expect(await deliver(expect.fail)).toBe("already applied");
    },
  );

  test("for Prisma maps every column of the table that yichus creates", async () => {
    await deliver();
    const { PrismaPg } = load("@prisma/adapter-pg");
    const { PrismaClient } = load("./generated/client.ts");
    const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString: database }) });
    onTestFinished(() => prisma.$disconnect());
    const { rows } = await owner.query("table yichus_applied_accounts_balance");
    expect(await prisma.appliedId.findMany()).toEqual(
      rows.map(({ applied_at: _, ...row }) => ({ ...row, appliedAt: expect.any(Date) })),
    );
  });
});

// These races are here because this file has generated Prisma's client.
describe("a race in which Prisma reports a unique violation", () => {
  class OrderExists extends Error {}

  function raceOrders(toThrown: (error: unknown) => unknown, conflicts: readonly unknown[]) {
    const { PrismaPg } = load("@prisma/adapter-pg");
    const { PrismaClient } = load("./generated/client.ts");
    const place = async (pool: pg.Pool) => {
      const { order } = new PrismaClient({ adapter: new PrismaPg(pool) });
      if ((await order.count()) > 0) return "exists";
      return order.create({ data: { id: "a" } }).catch((error: unknown) => {
        throw toThrown(error);
      });
    };
    // The race takes `pg` from the working directory, and Prisma recognizes only a pool of its own `pg`.
    const directory = process.cwd();
    process.chdir(project);
    onTestFinished(() => process.chdir(directory));
    const schema = "create table orders (id text primary key)";
    return expectNoRace({ schema, calls: { ana: place, ben: place }, conflicts, first: true });
  }

  test("fails although Prisma's error class is declared for a missing row", async () => {
    const { PrismaClientKnownRequestError } = load("./generated/client.ts").Prisma;
    const race = raceOrders((error) => error, [PrismaClientKnownRequestError]);
    await expect(race).rejects.toThrow(/23505(?!.*conflicts: )/s);
  });

  test("passes if Prisma's error is the cause of a declared error", async () => {
    const race = raceOrders((cause) => new OrderExists("too late", { cause }), [OrderExists]);
    await expect(race).resolves.toMatchObject({ errors: [{ code: "23505" }] });
  });
});

// These tests are here because this file has installed the ORMs.
describeJoinedOrms(server, path.resolve(application, "node_modules"));
