import { randomUUID } from "node:crypto";
import {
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

/** The methods that an application's `orms.mjs` gives every ORM. Transactions can be nested. */
export type Orm = {
  readonly insert: (id: string) => Promise<unknown>;
  readonly transaction: (work: (tx: Orm) => Promise<unknown>, level?: string) => Promise<unknown>;
};

type OrmProject = Awaited<ReturnType<typeof useOrmProject>>;

const [drizzleIds, prismaIds, tables, ...examples] = parseCodeBlocks(
  readFileSync("docs/admit/orms.md", "utf8"),
);

export { drizzleIds, prismaIds };

/**
 * Gives the tests of a suite a project with the manual's examples, and a database with its tables. `application` is an
 * installed directory, and `files` maps the names of the project's other files to their sources in it.
 */
export async function useOrmProject(application: string, files: Readonly<Record<string, string>>) {
  const directory = mkdtempSync(path.join(tmpdir(), "yichus-orms-"));
  const load = createRequire(path.join(directory, "package.json"));

  // Prisma qualifies its tables with `public`, so these tests have their own database instead of a schema.
  const { server, admin } = await useTestServer();
  // Test files share the server.
  const databaseName = `orms_${randomUUID().slice(0, 8)}`;
  const database = server.url("postgres", databaseName);
  const owner = new pg.Client(database);

  beforeAll(async () => {
    symlinkSync(path.resolve(application, "node_modules"), path.join(directory, "node_modules"));
    for (const [name, source] of Object.entries({ "package.json": "package.json", ...files }))
      copyFileSync(path.join(application, source), path.join(directory, name));
    for (const { section, text } of examples)
      writeFileSync(path.join(directory, `${section}.ts`), text);
    await admin.query(`create database ${databaseName}`);
    await owner.connect();
  });

  beforeEach(async () => {
    await owner.query(
      `drop schema public cascade; create schema public; ${accountsTableSql}; ${tables?.text}`,
    );
  });

  afterAll(async () => {
    await owner.end();
    rmSync(directory, { recursive: true, force: true });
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

  return { directory, load, server, database, owner, open, select, readOrders, readBalances };
}

/** Defines the tests of the manual's callback for each ORM. */
export function describeManualCallbacks(project: OrmProject, names: readonly string[]): void {
  const { load, owner, open, select, readOrders, readBalances } = project;
  describe.for(names)("the manual's callback for %s", (name) => {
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
}

/** Defines the tests of transactions in a callback, for each of these entries of the project's `orms.mjs`. */
export function describeTransactions(project: OrmProject, names: readonly string[]): void {
  const { load, open, readOrders, readBalances } = project;
  describe.for(names)("a callback with %s", (name) => {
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
}

/** Submits the same payment to a new admitter, and returns the verdict. */
export async function deliver({ open }: OrmProject, onNotice?: (message: string) => void) {
  const { submit, close } = await open(undefined, onNotice);
  return (await submit(transfer("rent", "ann", "bo", 10)).finally(close)).verdict;
}

const ignore = () => undefined;
export const insertTwice = async (tx: Orm, id: string) => [
  await tx.insert(id),
  await tx.insert(id),
];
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
