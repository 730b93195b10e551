import { describe, expect, test } from "vitest";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "../database.testing.ts";
import type { WriteCallback } from "../index.ts";

const { createDatabase } = await useTestServer();

const shared = { atLeast: { sql: "(select 0 * count(*) from accounts o)" }, check: "after" };
const createFunction = (body: string) =>
  `create function run() returns trigger language plpgsql as 'begin ${body}; return null; end'`;

/** Admits three simultaneous transfers, and returns the table `log`, the number of commits and the notices. */
async function admitThree(setup: string, rules: object, write?: WriteCallback) {
  const db = await createDatabase(`${accountsTableSql}; create table log (n int); ${setup}`);
  const notices: string[] = [];
  const { submit } = await db.open({
    sources: [createRulesFile(rules)],
    write,
    onNotice: (each) => notices.push(each),
  });
  const submitted = ["a", "b", "c"].map((id) => submit(transfer(id, "ann", "bo", 1)));
  expect(await collectOutcomes(submitted)).toEqual(Array(3).fill("admitted"));
  return {
    log: (await db.sql("select n from log order by n")).join(),
    commits: (await db.sql("select distinct applied_at::text from yichus_applied_accounts_balance"))
      .length,
    countNotices: (part: string) => notices.filter((each) => each.includes(part)).length,
  };
}

test.for([
  ["operation", "61,62,63", 0],
  ["batch", "63", 1],
  [undefined, "61,62,63", 0],
] as const)(
  "with writesPer %s, a trigger on the balance table sees %s",
  async ([writesPer, log, notices]) => {
    const setup = `${createFunction("insert into log values (new.balance)")};
    create trigger run after update on accounts for each row when (new.account = 'bo') execute function run()`;
    const result = await admitThree(setup, { writesPer });
    expect(result).toMatchObject({ log, commits: 1 });
    expect(result.countNotices("net change")).toBe(notices);
  },
);

test.for([
  ["in the loop of writes", {}, "", 1],
  ["beside a shared limit", { limits: { shared } }, "", 1],
  ["beside a callback", {}, "", 1, () => undefined],
  [
    "if plain constraints have the same names",
    {},
    "create table other (n int constraint run check (n > 0) constraint later check (n > 0))",
    1,
  ],
  [
    "if a deferred constraint has its name",
    {},
    "alter table tickets add constraint run unique (id) initially deferred",
    3,
  ],
] as const)(
  "an initially immediate constraint trigger stays immediate %s",
  async ([, rules, more, commits, write]) => {
    const setup = `create table tickets (id text primary key); create table tally as select 0 as n;
    create table sales (id text constraint later references tickets initially deferred);
    ${createFunction("update tally set n = n + 1")};
    create constraint trigger run after insert on sales deferrable for each row execute function run(); ${more}`;
    const writes = [
      "insert into sales select operation_id from admitted where leg = 1",
      "insert into log select n from tally",
      "insert into tickets select operation_id from admitted where leg = 1",
    ];
    expect(
      await admitThree(setup, { ...rules, writes, writesPer: "operation" }, write),
    ).toMatchObject({ log: "1,2,3", commits });
  },
);

describe("a service without writesPer", () => {
  const toWrites = (rest: string) => [`insert into log select ${rest}`];

  test.for([
    "ordinal from admitted",
    "2 * delta from admitted order by account, ordinal",
    "(select count(*) from admitted) from admitted",
  ])("that inserts %s commits once", async (rest) => {
    expect(await admitThree("", { writes: toWrites(rest) })).toMatchObject({ commits: 1 });
  });

  test("that groups by ordinal runs beside a trigger on the balance table", async () => {
    const setup = `${createFunction("null")};
    create trigger run after update on accounts for each row execute function run()`;
    const writes = toWrites("count(*) from admitted group by operation_id, ordinal");
    expect(await admitThree(setup, { writes })).toMatchObject({ log: "2,2,2" });
  });

  test.for([
    "ordinal from admitted on conflict do nothing",
    "(select max(n) from log) + ordinal from admitted order by ordinal",
    "length(to_jsonb(a)::text) from admitted a order by ordinal on conflict do nothing",
    "place from admitted a (place) on conflict do nothing",
    "row_number() over (order by ordinal) from admitted",
  ])("that inserts %s is refused, until it has the field", async (rest) => {
    const writes = toWrites(rest);
    await expect(admitThree("", { writes })).rejects.toThrow('may depend on "ordinal"');
    expect(await admitThree("", { writes, writesPer: "operation" })).toMatchObject({ commits: 1 });
  });
});
