import { expect, test } from "vitest";
import { accountsTableSql, createRulesFile, transfer, useTestServer } from "../database.testing.ts";

const { createDatabase } = await useTestServer();

// The total is at its cap, so a transfer fits only after its debit has raised the credited row's bound.
const sql = "300 - (select sum(balance) from accounts o where o.account <> accounts.account)";
const limits = { floor: { atLeast: 0 }, total: { atMost: { sql }, check: "after" } };
const schemaSql = `${accountsTableSql}; create table tickets (holder text constraint named check (holder <> 'secret'));
create function refuse(holder text) returns text language plpgsql as $$ begin raise 'held by %', holder; end $$`;
const failing = transfer("a", "ann", "bo", 5);
const prefix = "When this operation was tried, your write failed";

test.for([
  ["breaks a constraint", "'secret'", 'SQLSTATE 23514, constraint "named"'],
  ["fails a cast", "('secret' || account)::int", "SQLSTATE 22P02"],
  ["raises an error", "refuse('secret')", "SQLSTATE P0001"],
])(
  "a deferral whose write %s names the error without its text, on every path",
  async ([, holder, names]) => {
    const db = await createDatabase(schemaSql);
    const writes = [
      `insert into tickets select ${holder} from admitted where operation_id <> 'fits'`,
    ];
    const rules = createRulesFile({ limits, writes, writesPer: "operation" });
    const reason = `${prefix} (${names}).`;

    const files = { "rules.json": rules.text, "batch.json": JSON.stringify([failing]) };
    const { stdout, stderr } = await db.admit(files, { batch: "batch.json" });
    expect(stdout).toContain("1 deferred");
    expect(stderr).toContain(`Operation "a": ${reason}\n`);

    const { submit, stats } = await db.open({ sources: [rules], details: true });
    const inTransaction = await submit(failing);
    expect(inTransaction).toMatchObject({ verdict: "deferred", deferredBy: [{ limit: "total" }] });
    expect(inTransaction.reasons.at(-1)).toBe(reason);

    const batch = [failing, transfer("untried", "ann", "bo", 999), { ...failing, id: "fits" }];
    const [inLoop, untried] = await Promise.all(batch.map(submit));
    expect(stats().diagnostics).toMatchObject({ loopCommits: 1, ordinaryCommits: 0 });
    expect(inLoop).toEqual(inTransaction);
    expect(untried?.reasons.join()).not.toContain(prefix);
  },
);

test("a deferral whose callback throws says only that the write failed", async () => {
  const db = await createDatabase();
  const write = () => Promise.reject(Object.assign(new Error("secret"), { code: "EPIPE" }));
  const { submit } = await db.open({ sources: [createRulesFile({ limits })], write });
  const { verdict, reasons } = await submit(failing);
  expect([verdict, reasons.at(-1)]).toEqual(["deferred", `${prefix}.`]);
});
