import { describe, expect, test } from "vitest";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "../database.testing.ts";

const { admin, createDatabase } = await useTestServer();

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
  const feeSql = `create function fee() returns trigger language plpgsql as $$ begin
    update accounts set balance = balance - 5 where account = 'cy' and balance = 0;
    return null; end $$`;
  const afterSql =
    "create trigger fee after update on accounts for each row execute function fee()";
  const deferredSql = (event: string) =>
    `create constraint trigger fee after ${event} initially deferred for each row execute function fee()`;

  test("are each announced once", async () => {
    const db = await createDatabase(`${accountsTableSql}; ${feeSql};
      alter table accounts add constraint cap check (balance < 999), add check (note <> '')`);
    expect((await db.admit(rent)).stderr).toContain('each operation: constraint "cap". ');
    await db.sql(afterSql);
    expect((await db.admit(rent)).stderr).toContain('each operation: trigger "fee". ');
    expect((await db.admit(rent)).stderr).toBe("");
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
    await db.admit(rent);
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
    for (const flags of [first, second, first, second]) await db.admit(rent, flags);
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
    expect((await db.admit(rent, second)).stdout).toContain("Committed 1 operation");
    expect(await db.admit(rent, first)).toMatchObject({
      stderr: "",
      stdout: expect.stringContaining("Already applied"),
    });
  });
});

describe("a retry", () => {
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
