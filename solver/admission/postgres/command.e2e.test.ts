import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { describe, expect, test } from "vitest";
import { findPgbouncer, startPooler } from "../../../scripts/servers/pgbouncer.ts";
import { verifyCertificate } from "../../index.ts";
import { getTemplateFiles } from "../../init/templates.ts";
import { accountsTableSql, createRulesFile, transfer, useTestServer } from "./database.testing.ts";

const { server, admin, createDatabase } = await useTestServer();

const createCsvBatch = (...rows: readonly string[]) => ({
  "batch.csv": ["id,source,target,amount", ...rows, ""].join("\n"),
});
const batch = createCsvBatch("rent,ann,bo,150", "gift,ann,cy,80");
const initialBalances = { ann: "200", bo: "60", cy: "40" };
const balancesAfterRent = { ann: "50", bo: "210", cy: "40" };
const withNewKeys = { "rules.json": createRulesFile({ newKeys: 0 }).text };
const program = getTemplateFiles("transfer").get("transfer.bosatsu") ?? "";

function getWrittenFile(
  { files }: { files: readonly { name: string; text: string }[] },
  name: string,
) {
  return files.find((file) => file.name === name)?.text ?? "";
}

describe("yichus admit --database", () => {
  test("commits the admitted operations, reports creating the ids table, and writes a verifiable result", async () => {
    const db = await createDatabase();
    const versionOfCy = "select xmin::text from accounts where account = 'cy'";
    const before = await db.sql(versionOfCy);
    const run = await db.admit(batch, { result: "result.json", explain: true });
    expect(run).toMatchObject({
      exitCode: 0,
      stderr: `Created the table "${db.role}"."yichus_applied_accounts_balance" to record applied ids. If an ORM manages your schema, declare the table there (see docs/admit/orms.md).\n`,
    });
    expect(run.stdout).toContain("gift is deferred by no overdraft");
    expect(run.stdout).toContain(`Committed 1 operation to "${db.role}"."accounts".`);
    expect(await db.readBalances()).toEqual(balancesAfterRent);
    expect(await db.sql("select distinct note from accounts")).toEqual([["kept"]]);
    expect(await db.sql(versionOfCy)).toEqual(before);
    const result = getWrittenFile(run, "result.json");
    expect(decodeAdmission(result).database).toEqual({ committed: true, alreadyApplied: [] });
    expect(await verifyCertificate(result)).toMatchObject({ ok: true });
  });

  test("skips already applied ids when a CSV batch is submitted again as JSON", async () => {
    const db = await createDatabase();
    await db.admit(createCsvBatch("rent,ann,bo,50"));
    const json = { "b.json": JSON.stringify([transfer("rent", "ann", "bo", "50")]) };
    const retryRun = await db.admit(json, { batch: "b.json" });
    expect(retryRun).toMatchObject({ exitCode: 0, stderr: "" });
    expect(retryRun.stdout).toContain("Already applied: rent\nNothing was written.");
    const compact = await db.admit(json, { batch: "b.json", format: "json", compact: true });
    expect(JSON.parse(compact.stdout).database.alreadyApplied).toEqual(["rent"]);
    expect(await db.readBalances()).toEqual({ ann: "150", bo: "110", cy: "40" });
  });

  test("rejects the whole batch if an id was already applied with different contents", async () => {
    const db = await createDatabase();
    await db.admit(batch);
    expect(await db.admit(createCsvBatch("tea,bo,cy,1", "rent,ann,bo,5"))).toMatchObject({
      exitCode: 2,
      stdout: "",
      stderr: expect.stringContaining('The id "rent" was already applied with other contents'),
    });
    expect(await db.readBalances()).toEqual(balancesAfterRent);
  });

  test("writes no row, table or queue with --dry-run, and does not wait for locks", async () => {
    const db = await createDatabase();
    await (await db.connect()).query("begin; select from accounts for update");
    const run = await db.admit(batch, { "dry-run": true, carry: "queue.json" });
    expect(run).toMatchObject({ exitCode: 0, stderr: "", files: [] });
    expect(run.stdout).toMatch(
      /1 admitted, 1 deferred.*Dry run: nothing was written.*still fail a constraint/s,
    );
    expect(await db.readBalances()).toEqual(initialBalances);
    expect(await db.sql("select to_regclass('yichus_applied_accounts_balance')")).toEqual([[null]]);
  });

  test("waits for a concurrent writer, decides on the balances that the writer commits, and preserves the writer's deposit", async () => {
    const db = await createDatabase();
    const other = await db.connect();
    await other.query("begin; update accounts set balance = balance + 1000");
    const running = db.admit(batch);
    await db.waitUntilBlocked();
    await other.query("commit");
    await running;
    expect(await db.readBalances()).toEqual({ ann: "970", bo: "1210", cy: "1120" });
  });

  test("keeps a deferred operation queued when the command is retried or the queue file was not saved, and admits it after a deposit", async () => {
    const db = await createDatabase();
    const carry = { carry: "queue.json" };
    await db.admit(batch, carry);
    const afterCrash = getWrittenFile(await db.admit(batch, carry), "queue.json");
    const retried = await db.admit({ ...batch, "queue.json": afterCrash }, carry);
    const queue = getWrittenFile(retried, "queue.json");
    expect(JSON.parse(queue).operations).toMatchObject([{ id: "gift", age: 2 }]);
    const conflictingRun = await db.admit(
      { ...createCsvBatch("gift,ann,cy,1"), "queue.json": queue },
      carry,
    );
    expect(conflictingRun.stderr).toContain(
      'the id "gift" belongs to another operation in queue.json',
    );
    await db.sql("update accounts set balance = balance + 30 where account = 'ann'");
    for (const _ of ["applied", "already applied"]) {
      const run = await db.admit({ ...createCsvBatch(), "queue.json": queue }, carry);
      expect(JSON.parse(getWrittenFile(run, "queue.json")).operations).toEqual([]);
      expect(await db.readBalances()).toEqual({ ann: "0", bo: "210", cy: "120" });
    }
  });

  test("writes nothing if the handlers drift from the specification", async () => {
    const db = await createDatabase();
    const drifting = program.replace("with_change(target, amount)", "with_change(target, 1)");
    const run = await db.admit({ ...batch, "spec.bosatsu": drifting });
    expect(run).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("Model drift") });
    expect(await db.readBalances()).toEqual(initialBalances);
    expect(await db.sql("table yichus_applied_accounts_balance")).toEqual([]);
  });

  test("reads a row that a handler looks up outside the operation's declared keys, and uses it in the replay", async () => {
    const db = await createDatabase();
    const guard = 'if is_positive(amount).and(now.get_key("frozen") matches None) else';
    const spec = { "spec.bosatsu": program.replace("if is_positive(amount) else", guard) };
    expect((await db.admit({ ...createCsvBatch("a,ann,bo,150"), ...spec })).exitCode).toBe(0);
    await db.sql("insert into accounts values ('frozen', 1)");
    expect((await db.admit({ ...createCsvBatch("b,ann,bo,1"), ...spec })).stdout).toContain(
      "Model drift",
    );
    expect(await db.readBalances()).toEqual({ ...balancesAfterRent, frozen: "1" });
  });

  test("quotes unusual table and column names, and stores keys and ids byte for byte", async () => {
    const db = await createDatabase(
      `create table "a"".b; --" ("K y" text primary key, "select" int)`,
    );
    const keys = ["dee ", "cy", "Cy", 'q"\\', "NULL", "{a,b}", "line\nbreak", "é", "e\u0301", "😀"];
    const flags = { table: 'a".b; --', "key-column": "K y", "balance-column": "select" };
    const deposit = { operations: { deposit: { adds: ["to"] } }, newKeys: 0 };
    // Separate batches, because a control character changes how the whole array is encoded.
    for (const batchKeys of [keys.slice(0, 6), keys, keys]) {
      const operations = batchKeys.map((to) => ({ id: to, operation: "deposit", input: { to } }));
      const files = {
        "rules.json": createRulesFile(deposit).text,
        "batch.csv": JSON.stringify(operations),
      };
      expect((await db.admit(files, flags)).exitCode).toBe(0);
    }
    const rows = await db.sql(`table "a"".b; --"`);
    expect(rows.toSorted()).toEqual(keys.map((key) => [key, 1]).toSorted());
  });

  test("adds decimal amounts to a numeric column exactly", async () => {
    const db = await createDatabase(`create domain cash as numeric(30, 2);
      create table accounts (account text primary key, balance cash);
      insert into accounts values ('ann', 90071992547409931.10), ('bo', 0.05)`);
    const run = await db.admit(
      { ...createCsvBatch("a,ann,new,12.50", "b,bo,ann,0.05", "c,bo,ann,0.01"), ...withNewKeys },
      { scale: "2" },
    );
    expect(run.stdout).toContain("no overdraft on bo, 0.01 short");
    expect(await db.readBalances()).toEqual({
      ann: "90071992547409918.65",
      bo: "0.00",
      new: "12.50",
    });
  });

  test("warns about a limit on a key that has no row", async () => {
    const db = await createDatabase();
    const limits = { cap: { atMost: 5, key: "dee" } };
    const run = await db.admit({ ...batch, "rules.json": createRulesFile({ limits }).text });
    expect(run.stderr).toContain('has no key "dee", which the limit "cap" names.');
  });

  const pgbouncer = findPgbouncer();
  test.skipIf(pgbouncer === undefined)("commits concurrent batches behind PgBouncer", async () => {
    const db = await createDatabase();
    const pooler = await startPooler(pgbouncer ?? "", server, { connections: 2, user: db.role });
    try {
      const runs = await Promise.all(
        ["a", "b", "c", "a"].map((id) =>
          db.admit(
            { ...createCsvBatch(`${id},ann,dee,10`), ...withNewKeys },
            { database: pooler.url() },
          ),
        ),
      );
      expect(runs.map(({ exitCode }) => exitCode)).toEqual([0, 0, 0, 0]);
      expect(runs.filter(({ stderr }) => stderr.includes("Created the table"))).toHaveLength(1);
      expect(await db.readBalances()).toEqual({ ...initialBalances, ann: "170", dee: "30" });
    } finally {
      await pooler.stop();
    }
  });
});

describe("a schema in the URL, as Prisma writes it", () => {
  /** Creates the schema ROLE_app, whose tables have namesakes on the search path. */
  async function createAppSchema(parameter = "schema") {
    const db = await createDatabase(`${accountsTableSql}; create table history (id text)`);
    const app = `${db.role}_app`;
    await admin.query(`create schema ${app} authorization ${db.role}`);
    await db.sql(`set search_path = ${app}; ${accountsTableSql}; create table history (id text);
      create function is_open() returns boolean language plpgsql as 'begin return exists (table history); end';
      reset search_path`);
    const flags = { database: `${db.url}&${parameter}=${app}`, table: `${app}.accounts` };
    return { db, app, flags };
  }

  test.for(["schema", "currentSchema", "search_path"])(
    "is accepted as %s if every name resolves to that schema",
    async (parameter) => {
      const { db, app, flags } = await createAppSchema(parameter);
      const rules = createRulesFile({
        conditions: { open: { sql: "note <> 'closed'" } },
        writes: [`insert into "${app}".history select operation_id from admitted where leg = 1`],
      });
      const run = await db.admit(
        { ...batch, "rules.json": rules.text },
        { ...flags, "ids-table": "ids" },
      );
      expect(run).toMatchObject({ exitCode: 0, stderr: expect.not.stringContaining("Warning") });
      expect(await db.sql(`select id from ${app}.history join ${app}.ids using (id)`)).toEqual([
        ["rent"],
      ]);
      expect(await db.readBalances()).toEqual(initialBalances);
    },
  );

  test("is refused before anything is written if a name could resolve to another schema", async () => {
    const { db, app, flags } = await createAppSchema();
    const withCondition = (sql: string) => ({ conditions: { open: { sql } } });
    for (const [rules, overrides, problem] of [
      [{}, { table: "accounts" }, `the table "${db.role}"."accounts" is in another schema`],
      [{}, { "ids-table": `${db.role}.ids` }, "the ids table is in another schema"],
      [{ writes: ["insert into HISTORY select operation_id from admitted"] }, {}, '"history" in'],
      [withCondition('not exists (table "history")'), {}, '"history" in'],
      [withCondition(`${app}.is_open()`), {}, '"is_open" in'],
    ] as const) {
      const files = { ...batch, "rules.json": createRulesFile(rules).text };
      expect(await db.admit(files, { ...flags, ...overrides })).toMatchObject({
        exitCode: 2,
        stderr: expect.stringContaining(
          `schema in the URL does not set the search path, and ${problem}`,
        ),
      });
    }
    await expect(db.open({ ...flags, write: () => undefined })).rejects.toThrow("write callback");
    expect(await db.sql("select from pg_tables where tableowner = user")).toHaveLength(4);
  });

  test("gives a warning if the table has a trigger", async () => {
    const { db, app, flags } = await createAppSchema();
    await db.sql(createTriggerSql("return new").replace("on accounts", `on ${app}.accounts`));
    expect(await db.admit(batch, flags)).toMatchObject({
      exitCode: 0,
      stderr: expect.stringContaining("Warning: schema in the URL does not set the search path"),
    });
  });
});

const uuid = "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11";

test.for([
  ["char(4)", "ann", "bo", ["ann ", "annie"]],
  ["varchar(4)", "ann", "bo", ["annie", "a\0", " "]],
  ["smallint", "7", "-8", ["007", "+7", "7.0", " 7", "32768", "x"]],
  ["uuid", uuid, uuid.replace("a0", "b0"), [uuid.toUpperCase(), uuid.replaceAll("-", ""), "x"]],
] as const)(
  "with a %s key column, only keys that the column stores unchanged are matched or created",
  async ([type, key, newKey, unstorableKeys]) => {
    const db =
      await createDatabase(`create table accounts (account ${type} primary key, balance int);
      insert into accounts values ('${key}', 10)`);
    const { submit } = await db.open({ sources: [createRulesFile({ newKeys: 10 })] });
    const verdicts = await Promise.all(
      [key, ...unstorableKeys].map((source, index) =>
        submit(transfer(`t${index}`, source, newKey, 10)),
      ),
    );
    expect(verdicts.map(({ verdict }) => verdict)).toEqual([
      "admitted",
      ...unstorableKeys.map(() => "inconclusive"),
    ]);
    expect(await db.readBalances()).toEqual({ [key]: "0", [newKey]: "20" });
  },
);

test("with a case-insensitive key column, a key matches a row only if it has the stored spelling", async () => {
  await admin.query("create extension if not exists citext");
  const db = await createDatabase(accountsTableSql.replace("text primary", "citext primary"));
  const run = await db.admit(createCsvBatch("a,ann,bo,150", "b,Ann,bo,150"), { explain: true });
  expect(run.stdout).toContain("b is inconclusive: there is no key Ann. Did you mean ann?");
  expect(await db.readBalances()).toEqual(balancesAfterRent);
  expect((await db.admit({ ...batch, ...withNewKeys })).stderr).toContain("cannot create rows");
});

type FailureCase = {
  readonly sql?: string;
  readonly flags?: Record<string, string>;
  readonly files?: Record<string, string>;
};

const alterToNumericSql = "alter table accounts alter balance type numeric";
const createTriggerSql = (body: string) => `
  create function f() returns trigger language plpgsql as $$ begin ${body}; end $$;
  create trigger f before update on accounts for each row execute function f()`;
const withEditedSpec = (from: string, to: string) => ({
  "spec.bosatsu": program.replace(from, to),
});

// biome-ignore format: one case per line
const failures: readonly (readonly [problem: string, FailureCase, message: string])[] = [
  ["a missing table", { flags: { table: "Accounts" } }, 'The table "Accounts" does not exist'],
  ["a missing column", { flags: { "key-column": "id" } }, 'has no column "id", only "account"'],
  ["a view", { sql: "create view v as table accounts", flags: { table: "v" } }, "is not a table"],
  ["a key without a unique index", { flags: { "key-column": "note" } }, "may contain duplicates"],
  ["a partial unique index", { sql: "create unique index on accounts (note) where balance > 99", flags: { "key-column": "note" } }, "is unique only where"],
  ["a duplicate in a child table", { sql: "create table child () inherits (accounts); insert into child values ('ann', 1)" }, 'several rows with the key "ann"'],
  ["a floating-point balance", { sql: "alter table accounts alter balance type real" }, "has the type real"],
  ["decimal places without --scale", { sql: `${alterToNumericSql}(9, 2)` }, "declare them with --scale 2 (scale: 2)"],
  ["a scale that the column would round", { flags: { scale: "2" } }, "would round a scale of 2"],
  ["a balance with a fraction", { sql: `${alterToNumericSql}; update accounts set balance = 200.5` }, "is 200.5, which has more than 0 decimal places"],
  ["a NaN balance", { sql: `${alterToNumericSql}; update accounts set balance = 'NaN'` }, "is NaN; set it"],
  ["a NULL balance", { sql: "alter table accounts alter balance drop not null; update accounts set balance = null" }, "is NULL; set it"],
  ["an overflow", { sql: "update accounts set balance = 9223372036854775807" }, "out of range"],
  ["a missing UPDATE privilege", { sql: "revoke update on accounts from current_user" }, 'grant update ("balance") on'],
  ["a missing CREATE privilege", { flags: { "ids-table": "pg_catalog.ids" } }, "the owner can run: create table"],
  ["an unrelated ids table", { flags: { "ids-table": "accounts" } }, "is not a table of applied ids"],
  ["a trigger that skips updates", { sql: createTriggerSql("return null") }, "skipped or altered an update"],
  ["a trigger that alters balances", { sql: createTriggerSql("new.balance = 1; return new") }, "skipped or altered an update"],
  ["a batch without ids", { files: { "batch.csv": "source,target,amount\nann,bo,1\n" } }, "row 2: the operation has no id"],
  ["an id with NUL", { files: { "batch.json": JSON.stringify([{ id: "a\0", operation: "transfer", input: { source: "ann", target: "bo", amount: 1 } }]) }, flags: { batch: "batch.json" } }, "cannot be stored"],
  ["a limit on a misspelled key", { files: { "rules.json": createRulesFile({ limits: { cap: { atMost: 99, key: "Bo" } } }).text } }, 'did you mean "bo"?'],
  ["a sum over a missing key", { files: { "rules.json": createRulesFile({ limits: { all: { atMost: 99, sumOf: ["dee"] } } }).text } }, "insert its row"],
  ["a handler that lists all balances", { files: withEditedSpec("if is_positive(amount) else", "if is_positive(amount).and(now.items() matches [_, *_]) else") }, "A handler lists all balances"],
  ["a specification whose balance view transforms the stored balances", { files: withEditedSpec("balance -> balance)", "balance -> balance.mul(2))") }, "The view does not show the stored balance"],
  ["a missing version column", { flags: { "version-column": "v" } }, 'The version column "v" must be an integer column'],
  ["a version column that is the balance", { flags: { "version-column": "balance" } }, "neither the key nor the balance"],
  ["a write that names a missing table", { files: { "rules.json": createRulesFile({ writes: ["delete from nowhere"] }).text } }, '/writes/0 cannot be run: relation "nowhere" does not exist'],
  ["a write that commits", { files: { "rules.json": createRulesFile({ writes: ["select 1; commit"] }).text } }, "/writes/0 cannot be run"],
  ["a --state flag", { flags: { state: "batch.csv" } }, "leave out --state"],
  ["a database that is not a URL", { flags: { database: "password=secret" } }, "The database must be a URL such as"],
  ["a server that is not running", { flags: { database: `postgres:///x?host=${server.directory}/none` } }, "The database cannot be used: connect ENOENT"],
];

test.for(failures)(
  "yichus admit --database exits with 2 and writes nothing for %s",
  async ([, { sql = "", flags, files }, message]) => {
    const db = await createDatabase(`${accountsTableSql}; ${sql}`);
    const before = await db.readBalances();
    const run = await db.admit({ ...batch, ...files }, { ...flags, result: "result.json" });
    expect(run).toMatchObject({ exitCode: 2, stdout: "", files: [] });
    expect(run.stderr).toContain(message);
    expect(await db.readBalances()).toEqual(before);
  },
);
