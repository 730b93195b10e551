import { describe, expect, onTestFinished, test } from "vitest";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "../database.testing.ts";

const { admin, createDatabase } = await useTestServer({ namesIdsTable: false });

const toBatch = (...rows: readonly string[]) => ({
  "batch.csv": ["id,source,target,amount", ...rows, ""].join("\n"),
});
const rent = toBatch("rent,ann,bo,10");
const idsTable = "yichus_applied_accounts_balance";
/** The ids table as release 0.3.0 created it. */
const createOldIdsSql = (name: string) =>
  `create table ${name} (id text collate "C" primary key, operation text not null, input text not null, applied_at timestamptz not null default now())`;

/** Returns the statement that a message prints after `marker`. */
const findStatement = (message: string, marker: string) =>
  new RegExp(`${marker}[^;]*;`).exec(message)?.[0] ?? "no statement was printed";

test.for<[string, Record<string, string | true>, (number | null)[], string]>([
  ["lock_version", {}, [2, 2, null], 'The version column "lock_version"'],
  ["lock_version", { "no-version-column": true }, [null, null, null], ""],
  ["rowVersion", {}, [null, null, null], '"rowVersion" of'],
  ["version", { "version-column": "version" }, [2, 2, null], ""],
  ["version", { "no-version-column": true }, [null, null, null], ""],
])(
  "a column %s with the flags %j has the versions %j after two batches",
  async ([column, flags, versions, notice]) => {
    const db = await createDatabase(
      `${accountsTableSql}; alter table accounts add "${column}" int`,
    );
    await db.admit(rent, flags);
    const { stderr } = await db.admit(toBatch("tea,ann,bo,1"), flags);
    expect(stderr).toEqual(notice === "" ? "" : expect.stringContaining(notice));
    const rows = await db.sql(`select "${column}" from accounts order by account`);
    expect(rows.flat()).toEqual(versions);
  },
);

describe("triggers and constraints", () => {
  // yichus would refuse a function whose text shows the assignment.
  const feeSql = `create function fee() returns trigger language plpgsql as $$ begin
    execute 'update accounts set bal' || $q$ance = balance - 5 where account = 'cy' and balance = 0$q$;
    return null; end $$`;
  const afterSql =
    "create trigger fee after update on accounts for each row execute function fee()";
  const deferredSql = (event: string) =>
    `create constraint trigger fee after ${event} initially deferred for each row execute function fee()`;

  test("are each announced once", async () => {
    const db = await createDatabase(`${accountsTableSql}; ${feeSql};
      alter table accounts add constraint cap check (balance < 999), add check (note <> '')`);
    const files = { ...rent, "rules.json": createRulesFile({ writesPer: "batch" }).text };
    expect((await db.admit(files)).stderr).toContain('each operation: constraint "cap". ');
    await db.sql(afterSql);
    expect((await db.admit(rent)).stderr).toBe("");
    expect((await db.admit(files)).stderr).toContain(
      `may see a batch's net change, not each operation: trigger "fee". `,
    );
    expect((await db.admit(files)).stderr).toBe("");
  });

  test.for([
    ["an after trigger", afterSql, ""],
    ["a deferred trigger", deferredSql("update on accounts"), ""],
    ["a deferred trigger that is added later", "", deferredSql("update on accounts")],
    [
      "a trigger on the ids table",
      `${createOldIdsSql(idsTable)}; ${deferredSql(`insert on ${idsTable}`)}`,
      "",
    ],
  ] as const)("fail an operation whose balance %s changes", async ([, before, after]) => {
    const db = await createDatabase(`${accountsTableSql}; ${feeSql}; ${before}`);
    const { submit } = await db.open();
    await db.sql(after);
    await expect(submit(transfer("a", "cy", "bo", 40))).rejects.toThrow(
      'changed the balance of "cy"',
    );
    expect(await db.readBalances()).toEqual({ ann: "200", bo: "60", cy: "40" });
  });
});

describe("the ids table", () => {
  test("gets no default privileges, and an existing one has a warning whose statement fixes it", async () => {
    await admin.query("create role anon");
    const db = await createDatabase(`${accountsTableSql};
      alter default privileges grant select, insert on tables to anon, public; ${createOldIdsSql("old")}`);
    const isOpen = (name: string) =>
      db.sql(`select has_table_privilege('anon', '${name}', 'select, insert')`);
    await db.open();
    expect(await isOpen(idsTable)).toEqual([[false]]);
    const { stderr } = await db.admit(rent, { "ids-table": "old" });
    expect(stderr).toContain("are open to anon, public");
    await db.sql(findStatement(stderr, "revoke"));
    expect(await isOpen("old")).toEqual([[false]]);
    expect((await db.admit(rent, { "ids-table": "old" })).stderr).toBe("");
  });

  const namesakesSql = `create table w (account text primary key, c_b int); insert into w values ('ann', 50), ('bo', 0);
    create table w_c (account text primary key, b int); insert into w_c table w`;
  const first = { table: "w", "balance-column": "c_b" };
  const second = { table: "w_c", "balance-column": "b" };

  test("is not shared by two targets with the same default name, and warns if it is named for both", async () => {
    const db = await createDatabase(namesakesSql);
    await db.admit(rent, first);
    const unique = /If they are new, pass --ids-table (\S+)\./.exec(
      (await db.admit(rent, second)).stderr,
    )?.[1];
    for (const flags of [{ ...second, "ids-table": unique ?? "" }, first, second])
      await db.admit(rent, flags);
    expect(
      await db.sql("select c_b, b from w join w_c using (account) where account = 'bo'"),
    ).toEqual([[10, 10]]);
    const shared = await db.admit(rent, { ...second, "ids-table": "yichus_applied_w_c_b" });
    expect(shared.stderr).toContain(`has the applied ids of "${db.role}"."w"."c_b"`);
  });

  test("of release 0.3.0 stays in use by two such targets until the printed statement separates them", async () => {
    const db = await createDatabase(`${namesakesSql}; ${createOldIdsSql("yichus_applied_w_c_b")}`);
    const { stderr } = await db.admit(rent, first);
    expect((await db.admit(rent, second)).stderr).toContain("is also the default ids table of");
    await db.sql(findStatement(stderr, "comment on"));
    // The second target has used the shared table too, so its own is not created empty.
    await db.sql(/run: (.*)/.exec((await db.admit(rent, second)).stderr)?.[1] ?? "");
    expect((await db.admit(rent, second)).stdout).toContain("Committed 1 operation");
    expect(await db.admit(rent, first)).toMatchObject({
      stderr: "",
      stdout: expect.stringContaining("Already applied"),
    });
  });
});

describe("a retry", () => {
  test.for([
    ["alter table accounts rename to wallets", { table: "wallets" }],
    ["alter table accounts rename balance to credit", { "balance-column": "credit" }],
    [
      "alter table accounts rename to moved; alter table moved set schema public",
      { table: "public.moved" },
    ],
  ] as const)("is already applied after: %s", async ([change, flags]) => {
    const db = await createDatabase();
    await db.admit(rent);
    await admin.query(`set local search_path = ${db.role}; ${change}`);
    onTestFinished(async () => void (await admin.query("drop table if exists public.moved")));
    for (const _ of ["finds the ids table", "has recorded the new name"])
      expect((await db.admit(rent, flags)).stdout).toContain("Already applied");
  });

  test.for([
    ["accounts", "part"],
    ["part", "accounts"],
  ] as const)(
    "of %s in %s, which has the same rows, needs the first ids table",
    async ([first, table]) => {
      const db = await createDatabase(
        accountsTableSql.replace(
          ";",
          " partition by list (account); create table part partition of accounts default;",
        ),
      );
      await db.admit(rent, { table: first });
      const { exitCode, stderr } = await db.admit(rent, { table });
      expect([exitCode, (await db.readBalances()).bo]).toEqual([2, "70"]);
      const ids = /--ids-table (\S+)/.exec(stderr)?.[1] ?? "";
      expect(await db.admit(rent, { table, "ids-table": ids })).toMatchObject({
        stderr: "",
        stdout: expect.stringContaining("Already applied"),
      });
    },
  );

  test.for(["text", "date"])(
    "is already applied after a %s key becomes a timestamp",
    async (type) => {
      const db =
        await createDatabase(`create table accounts (account ${type} primary key, balance int);
      insert into accounts values ('2027-01-05', 9), ('2027-01-06', 9)`);
      const batch = toBatch("a,2027-01-05,2027-01-06,1");
      await db.admit(batch);
      await db.sql("alter table accounts alter account type timestamp using account::timestamp");
      expect((await db.admit(batch)).stdout).toContain("Already applied");
      expect((await db.admit(toBatch("a,2027-01-05 09:00,2027-01-06,1"))).stderr).toContain(
        "other contents",
      );
    },
  );

  test("is already applied at every scale, and an amount that differs by a power of ten is refused", async () => {
    const db = await createDatabase(
      `${accountsTableSql.replace("bigint", "numeric")}; ${createOldIdsSql(idsTable)}`,
    );
    await (await db.open({ scale: 1 })).submit(transfer("old", "ann", "bo", 10));
    await (await db.open({ scale: 2 })).submit(transfer("new", "ann", "bo", 10));
    for (const scale of [0, 1, 2, 3]) {
      const { submit } = await db.open({ scale });
      const retries = ["old", "new"].flatMap((id) =>
        [10, 1, 100].map((it) => submit(transfer(id, "ann", "bo", it))),
      );
      const expected = ["already applied", "refused", "refused"];
      expect(await collectOutcomes(retries)).toEqual([...expected, ...expected]);
    }
  });

  test("is already applied after a note is added, unless it was recorded with another note", async () => {
    const db = await createDatabase();
    await db.admit(rent);
    const operations = {
      transfer: { takes: ["source"], adds: ["target"], amount: "amount", notes: ["memo"] },
    };
    const { submit } = await db.open({ sources: [createRulesFile({ operations })] });
    const pay = (id: string, memo?: string) => {
      const operation = transfer(id, "ann", "bo", 10);
      return submit({ ...operation, input: { ...operation.input, ...(memo && { memo }) } });
    };
    const submitted = [pay("rent"), pay("rent", "May"), pay("tea"), pay("tea", "May")];
    expect(await collectOutcomes(submitted)).toEqual([
      "already applied",
      "already applied",
      "admitted",
      "refused",
    ]);
    expect((await submitted[3])?.reasons.join()).not.toContain("new id");
  });
});

test("an operation fails if it would create a key that differs from another only by spaces", async () => {
  const db = await createDatabase(
    `${accountsTableSql}; insert into accounts values (E'\\tdee  ', 0)`,
  );
  const files = { "rules.json": createRulesFile({ newKeys: 0 }).text };
  const batch = toBatch("a,ann,bo ,1", "b,ann,dee,1", "c,ann, eve,1", "d,ann,eve,1");
  for (const flags of [{ "dry-run": true } as const, {}]) {
    const run = await db.admit({ ...files, ...batch }, flags);
    expect(run).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("Failed: a b c\n") });
  }
  const { submit } = await db.open({ sources: [createRulesFile({ newKeys: 0 })] });
  await submit(transfer("e", "ann", "fay  ", 1));
  await expect(submit(transfer("f", "ann", "fay", 1))).rejects.toThrow('has "fay  "');
  expect(Object.keys(await db.readBalances()).toSorted()).toEqual([
    "\tdee  ",
    "ann",
    "bo",
    "cy",
    "eve",
    "fay  ",
  ]);
});

test.for([
  ["create rule log as on update to accounts do also notify changed", {}, 'rewrite rule "log"'],
  [
    "create rule log as on insert to accounts do also notify changed",
    { newKeys: 0 },
    "with a trigger",
  ],
  [
    "alter table accounts drop constraint accounts_pkey; create unique index on accounts (account) where note is null",
    {},
    "is unique only where (note IS NULL); use the primary key",
  ],
] as const)(
  "after %s, even a dry run is refused with a way through",
  async ([change, rules, message]) => {
    const db = await createDatabase(`${accountsTableSql}; ${change}`);
    const files = { ...rent, "rules.json": createRulesFile(rules).text };
    expect(await db.admit(files, { "dry-run": true })).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining(message),
    });
  },
);
