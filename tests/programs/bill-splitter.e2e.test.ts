import { randomUUID } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { add, forgive, leave, orThrow } from "evenly";
import { expect, onTestFinished, test } from "vitest";
import { closeApp, openApp, withTransaction } from "../../examples/bill-splitter/app.ts";
import * as expenses from "../../examples/bill-splitter/expenses.ts";
import * as groups from "../../examples/bill-splitter/groups.ts";
import { listNotifications, notifyOfChanges } from "../../examples/bill-splitter/notifications.ts";
import { encodePayload } from "../../ledger/delivery/event.ts";
import { expense } from "../../ledger/testing/event-fixtures.ts";
import { getCode, now, useServerLedgers } from "../../ledger/testing/server-ledgers.testing.ts";
import { parseCodeBlocks } from "../packages/code-blocks.ts";

const { server, setUp } = await useServerLedgers();
const directory = "examples/bill-splitter";

/** Starts the application under a login that has only the application's role, with a group of two users. */
async function startApp() {
  const { client } = await setUp();
  const login = `app_${randomUUID().slice(0, 8)}`;
  await client.query(readFileSync(`${directory}/schema.sql`, "utf8"));
  await client.query(`create role ${login} login in role ledger_app;
    grant usage on schema app to ${login}; grant all on all tables in schema app to ${login}`);
  const app = await openApp(server.url(login, client.database));
  onTestFinished(() => closeApp(app));
  const as = (user: string) => ({ ...app, user, seed: randomUUID() });
  const [ann, bea] = [
    await groups.signUp(app, "Ann Archer"),
    await groups.signUp(app, "Bea Baker"),
  ];
  const group = await groups.createGroup(as(ann), "Flat");
  await groups.invite(as(ann), group, bea);
  const tea = { group, title: "Tea", amount: "30 EUR", paid: ann, for: [`${ann}=2x`, bea] };
  return { app, as, ann, bea, group, tea, client };
}

/** Sends a value through JSON, as a browser would. */
const viaJson = <Value>(value: Value): Value =>
  JSON.parse(JSON.stringify(value, (_, each) => (typeof each === "bigint" ? String(each) : each)));

const rejection = (code: string) => ({ cause: { code } });

test("a note and the weights of a split survive an edit, a removal and a late retry", async () => {
  const { as, ann, bea, group, tea } = await startApp();
  const first = as(ann);
  const id = (await expenses.addExpense(first, { ...tea, note: "Green" })) ?? "";
  const open = async () => {
    const [entry] = await expenses.readFeed(as(bea), { group, only: [id] });
    if (entry === undefined) throw new Error("the entry is missing");
    return viaJson(entry);
  };
  const { form } = await open();
  expect(await expenses.saveForm(as(bea), { ...form, amount: "60 EUR", note: "Black" })).toBe(id);
  await expect(expenses.saveForm(as(ann), { ...form, note: "Stale" })).rejects.toMatchObject(
    rejection("undone_already"),
  );
  expect(await expenses.addExpense(first, { ...tea, note: "Green" })).toBe(id);
  for (const isRemoved of [true, false]) {
    const change = isRemoved ? expenses.removeEntry : expenses.undoChange;
    await change(as(ann), (await open()).form);
    expect(await open()).toMatchObject({ id, isRemoved, note: "Black" });
  }
  expect(await groups.listMyGroups(as(bea))).toMatchObject([
    { group, groupName: "Flat", balances: [{ text: "-20.00 EUR" }] },
  ]);
});

test("the feed has pages, and only a member can read it or write to it", async () => {
  const { app, as, ann, bea, group, tea } = await startApp();
  for (const title of ["One", "Two"]) await expenses.addExpense(as(ann), { ...tea, title });
  await expenses.repay(as(bea), { group, to: ann, amount: "20 EUR" });
  const page = await expenses.readFeed(as(bea), { group, limit: 2 });
  const rest = await expenses.readFeed(as(bea), { group, limit: 2, after: page.at(-1)?.id });
  expect([...page, ...rest].map(({ title }) => title)).toEqual([null, "Two", "One"]);
  orThrow(await leave(app.ledger, { group, member: bea }, now()));
  for (const request of [
    () => expenses.readFeed(as(bea), { group }),
    () => expenses.addExpense(as(bea), tea),
    () => expenses.saveForm(as(bea), { group, entry: "1", title: "Mine" }),
    () => expenses.removeEntry(as(bea), { group, entry: "1" }),
    () => expenses.undoChange(as(bea), { group, entry: "1" }),
    () => expenses.repay(as(bea), { group, to: ann, amount: "1 EUR" }),
    () => groups.listMembers(as(bea), group),
    () => groups.invite(as(bea), group, bea),
  ])
    await expect(request()).rejects.toMatchObject(rejection("forbidden"));
  await groups.invite(as(ann), group, bea);
  expect(await expenses.readFeed(as(bea), { group })).toHaveLength(3);
});

test("an expense is stored neither without its note, nor by a late branch of a failed request", async () => {
  const { app, as, ann, group, tea } = await startApp();
  await expect(expenses.addExpense(as(ann), { ...tea, note: "\0" })).rejects.toThrow("0x00");
  const rate = Promise.withResolvers<void>();
  let late: Promise<string> | undefined;
  const failed = withTransaction(app, (_, ledger) => {
    late = rate.promise.then(() => add(ledger, tea, now())).then(getCode);
    return Promise.all([late, Promise.reject(new Error("the upload failed"))]);
  });
  await expect(failed).rejects.toThrow("the upload failed");
  await withTransaction(app, async () => {
    rate.resolve();
    expect(await late).toBe("closed");
  });
  expect(await expenses.readFeed(as(ann), { group })).toEqual([]);
});

test("each change notifies the members once, under the entry's id, even if events repeat", async () => {
  const { app, as, ann, bea, group, tea, client } = await startApp();
  const entry = await expenses.addExpense(as(ann), tea);
  await expenses.removeEntry(as(ann), { group, entry: "1" });
  await expenses.undoChange(as(ann), { group, entry: "2" });
  orThrow(await forgive(app.ledger, { group, creditor: ann, debtor: bea, amount: "1" }, now()));
  await expenses.saveForm(as(ann), { group, entry: "3", for: ann });
  const expected = [
    { type: "expense.amended", group, entry },
    { type: "write_off.recorded", group },
    ...["created", "deleted", "created"].map((type) => ({ type: `expense.${type}`, group, entry })),
  ];
  const deliver = async () => {
    await notifyOfChanges(app);
    return listNotifications(as(bea));
  };
  await expect.poll(deliver).toMatchObject(expected);
  await client.query("delete from relay_checkpoints");
  expect(await deliver()).toHaveLength(expected.length);
});

test("the notifier skips events that have no entry, but not one that is only undelivered", async () => {
  const { app, as, ann, bea, group, client } = await startApp();
  const bill = (version: number) => ({
    ...expense({
      event: randomUUID(),
      expense: randomUUID(),
      minor: 200n,
      payer: ann,
      among: [bea],
      version,
    }),
    group,
  });
  const valid = bill(1);
  for (const event of [bill(2), { ...bill(2), group: randomUUID() }, valid])
    await client.query("insert into outbox values ($1, $2, $3, $4)", [
      event.id,
      event.group,
      event.type,
      encodePayload(event),
    ]);
  await notifyOfChanges(app);
  expect(await listNotifications(as(bea))).toMatchObject([{ entry: valid.expense }]);
});

test("deleting an account leaves its name in no table, and keeps its balance", async () => {
  const { app, as, ann, bea, group, tea, client } = await startApp();
  await expenses.addExpense(as(bea), { ...tea, note: "Bought by Bea Baker" });
  await notifyOfChanges(app);
  const findName = async () => {
    const { rows } = await client.query(`select tablename from pg_tables
      where schemaname in ('public', 'app')
        and query_to_xml(format('table %I.%I', schemaname, tablename), true, false, '')::text like '%Baker%'
      order by 1`);
    return rows.map(({ tablename }) => tablename);
  };
  expect(await findName()).toEqual(["notes", "users"]);
  await groups.deleteAccount(as(bea));
  expect(await findName()).toEqual([]);
  const list = await groups.listMembers(as(ann), group);
  expect(Object.fromEntries(list.map(({ name, balances }) => [name, balances[0]?.text]))).toEqual({
    "Ann Archer": "10.00 EUR",
    null: "-10.00 EUR",
  });
});

test("the manual's code is that of the example", () => {
  const normalize = (text: string) => text.replaceAll(/\s+/g, " ").trim();
  const files = readdirSync(directory).map((name) => readFileSync(`${directory}/${name}`, "utf8"));
  const blocks = parseCodeBlocks(readFileSync("docs/evenly/application.md", "utf8"));
  expect(blocks).not.toEqual([]);
  for (const { text } of blocks) expect(normalize(files.join("\n"))).toContain(normalize(text));
});
