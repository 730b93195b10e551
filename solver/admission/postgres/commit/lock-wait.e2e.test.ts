import { expect, test } from "vitest";
import { accountsTableSql, createRulesFile, transfer, useTestServer } from "../database.testing.ts";
import { loseFirstReply, openObservedTarget, settle } from "./paths.testing.ts";

const { createDatabase } = await useTestServer();

const schemaSql = `${accountsTableSql}; create table waits (id text check (id <> 'bad'), wait text default current_setting('lock_timeout'))`;
const rules = {
  writesPer: "operation",
  writes: ["insert into waits select operation_id from admitted where leg = 1"],
};
const triggerSql = `create function audit() returns trigger language plpgsql as $$ begin return null; end $$;
create trigger audit after insert on waits execute function audit()`;
const pay = (id: string, amount = 1) => transfer(id, "ann", "bo", amount);

test.for([
  [undefined, "200ms"],
  [null, "200ms"],
  [150, "150ms"],
])("with lockWaitMs %s, every path waits %s for a lock", async ([lockWaitMs, wait]) => {
  const db = await createDatabase(schemaSql);
  const { submit, stats } = await db.open({
    sources: [createRulesFile(rules)],
    lockWaitMs: lockWaitMs as number,
  });
  for (const batch of [[pay("a")], [pay("b"), pay("large", 999)], [pay("c"), pay("bad")]])
    await Promise.allSettled(batch.map(submit));
  expect(stats().diagnostics).toEqual({ guardedCommits: 1, ordinaryCommits: 1, loopCommits: 1 });
  expect(await db.sql("select wait from waits")).toEqual([[wait], [wait], [wait]]);
});

test("openAdmitter rejects a lockWaitMs that is not a whole number from 1 to 200", async () => {
  const db = await createDatabase();
  for (const lockWaitMs of [0, 201, 1.5, Number.NaN, "20"])
    await expect(db.open({ lockWaitMs: lockWaitMs as number })).rejects.toThrow(
      /lockWaitMs.*an integer from 1 to 200/,
    );
});

test("a trigger runs with the connection's own lock_timeout, in a transaction and in the loop", async () => {
  const db = await createDatabase(`${schemaSql}; ${triggerSql}`);
  const { submit, stats } = await db.open({
    sources: [createRulesFile(rules)],
    database: `${db.url}&options=-clock_timeout%3D9s`,
  });
  for (const batch of [[pay("a")], [pay("b"), pay("bad"), pay("c")]])
    await Promise.allSettled(batch.map(submit));
  expect(stats().diagnostics).toMatchObject({ ordinaryCommits: 1, loopCommits: 2 });
  expect(await db.sql("select wait from waits")).toEqual([["9s"], ["9s"], ["9s"]]);
});

test("a reinspection and the recovery from a commit in doubt wait 200 ms, whatever lockWaitMs is", async () => {
  const db = await createDatabase();
  const { target } = await openObservedTarget(db.url, {
    lockWaitMs: 20,
    interceptCommit: loseFirstReply(),
  });
  const waits: string[] = [];
  const { getSession } = target.connection;
  target.connection.getSession = async () => {
    const session = await getSession();
    return (...statements) => {
      waits.push(...statements.flatMap(({ text }) => /lock_timeout = (\d+)/.exec(text)?.[1] ?? []));
      return session(...statements);
    };
  };
  target.inspection.dependencies = undefined;
  expect(await settle(target, [pay("a")])).toEqual(["already applied"]);
  expect(waits).toEqual(["200", "20", "200"]);
});
