import type { Event } from "@receipts/formats/ledger/events.ts";
import { deliverEvent } from "../../delivery/deliver.ts";
import { encodePayload } from "../../delivery/event.ts";
import * as evenly from "../../index.ts";
import { addExpense, addForgiveness } from "../../operations/add.ts";
import { settleGroup } from "../../operations/settle.ts";
import { undoCommandOrEntry } from "../../operations/undo.ts";
import * as fixtures from "../event-fixtures.ts";
import { START, type Writer } from "./writer.testing.ts";

// The writes that random input rarely or never reaches.

const { id, expense, settlement } = fixtures;
const members = ["Ann", "Bea", "Cal"];
const tea = { title: "Tea", amount: "12 EUR", paid: "Ann" };

/** The group whose balances approach the int64 limit. */
export const HUGE_GROUP = "Huge";

export async function writeRareCases(writer: Writer): Promise<void> {
  await selectGroups(writer);
  await leaveAndReturn(writer);
  await overflowBalances(writer);
  await retryWithoutRecords(writer);
  await correctForeignEvents(writer);
  await importSheets(writer);
}

async function selectGroups({ write, ledger }: Writer): Promise<void> {
  await write("add", tea);
  await write("addPeople", { group: "Café", members });
  await write("add", tea);
  await write("add", { ...tea, group: " Cafe\u0301 " });
  await write("add", { ...tea, group: "Caf" });
  await write("add", { ...tea, group: "Cafw" }, { guess: true });
  await write("add", { ...tea, group: "" });
  await write("rename", { group: "Café", to: id("404") });
  await write("add", { ...tea, group: id("404") });
  await write("add", { ...tea, group: id("405") });
  const twins = ["71", "72"].map((group) => ({
    id: id(group),
    name: "Twin",
    members: [{ id: fixtures.ANN, name: "Ann" }],
  }));
  evenly.orThrow(await evenly.record(ledger, { groups: twins }));
  await write("add", { ...tea, group: "Twin" });
  await write("add", { ...tea, group: id("71") });
  await write("add", tea);
}

async function leaveAndReturn({ write }: Writer): Promise<void> {
  const group = "Hostel";
  await write("addPeople", { group, members });
  await write("add", { ...tea, group });
  await write("settle", { group });
  for (let round = 0; round < 3; round += 1) {
    await write("leave", { group, member: "Cal" });
    await write("addPeople", { group, members: ["Cal", "Dan"] });
  }
  await write("leave", { group, member: "Cal" });
  await write("leave", { group, member: "Bea" });
  await write("add", { ...tea, group, date: "2026-10-01", for: "Ann,Dan" });
  await write("add", { ...tea, group, date: "2026-12-01", paid: "Cal" });
  await write("add", { ...tea, group, date: "2026-10-01" });
  await write("edit", { group, entry: "1", amount: "15" });
  await write("remove", { group, entry: "2" });
  await write("addPeople", { group, members: ["Eve"] });
  await write("undo", { group });
  await write("add", { ...tea, group, paid: "Eve" });
  await write("rename", { group, member: "Dan", to: "Eve" });
  await write("undo", { group });
}

async function overflowBalances({ write, command }: Writer): Promise<void> {
  const group = HUGE_GROUP;
  const largest = { group, title: "Moon", amount: "9223372036854775807 JPY" };
  await write("addPeople", { group, members: [...members, "Dan"] });
  await write("add", { ...largest, paid: "Ann", for: "Bea" });
  for (const [paid, sharers] of [
    ["Ann", "Cal"],
    ["Cal", "Bea"],
    ["Ann", "Bea"],
    ["Ann", "Ann,Bea,Cal"],
  ])
    await write("add", { ...largest, amount: "3 JPY", paid, for: sharers });
  await write("pay", { group, from: "Ann", to: "Bea", amount: "1 JPY" }, { preview: true });
  await write("edit", { group, entry: "1", title: "Sun" });
  await write("pay", { group, from: "Bea", to: "Ann", amount: "5 JPY" });
  await write("add", { ...largest, amount: "5 JPY", paid: "Ann", for: "Bea" });
  // The reversal overflows, although the whole edit would not.
  await write("edit", { group, entry: "4", amount: "6" });
  await write("remove", { group, entry: "4" });
  const rows = ["Date,Description,Amount,Payer,For", "2026-10-13,Jam,4 JPY,Bea,Ann"];
  const tooMuch = ["2026-10-14,Oil,7 JPY,Ann,Bea", "2026-10-15,Gas,9 JPY,Bea,Ann"];
  await command(`import a.csv --group ${group} --sheet a`, [...rows, ...tooMuch].join("\n"));
  await write("add", { ...largest, paid: "Cal", for: "Dan" });
  await write("settle", { group });
  await write("undo", { group });
}

/** Repeats the seeds of commands, which store no call record. */
async function retryWithoutRecords({ write, observe, database }: Writer): Promise<void> {
  const group = "Older";
  await write("addPeople", { group, members });
  const debt = { group, creditor: "Ann", debtor: "Bea", amount: "4 EUR" };
  const options = (seed: string) => ({ at: START, seed: `older ${seed}` });
  for (const amount of ["12 EUR", "12 EUR", "13 EUR"]) {
    await observe("addExpense", addExpense(database, { ...tea, group, amount }, options("add")));
    await observe("addForgiveness", addForgiveness(database, debt, options("forgive")));
  }
  await write("add", { ...tea, group, date: "2026-10-03" }, { seed: "older add" });
  await write("edit", { group, entry: "1", title: "Jam" });
  await observe("addExpense", addExpense(database, { ...tea, group }, options("add")));
  for (let round = 0; round < 2; round += 1)
    await observe("undoCommandOrEntry", undoCommandOrEntry(database, { group }, options("undo")));
  await observe("settleGroup", settleGroup(database, { group }, options("settle")));
  await write("add", { ...tea, group, for: "Bea" });
  await observe("settleGroup", settleGroup(database, { group }, options("settle")));
}

/** Corrects entries that were written with SQL, are not delivered yet, or have a parked event. */
async function correctForeignEvents(writer: Writer): Promise<void> {
  const { write, sql, ledger, database } = writer;
  const group = fixtures.GROUP;
  const record = async (...events: readonly Event[]) => {
    const { groups } = fixtures.eventsFile();
    evenly.orThrow(await evenly.record(ledger, { groups, events }));
  };
  const deliver = (event: Event) =>
    deliverEvent(database, event, fixtures.testIdsAndClock(event.id));
  const insert = async (event: Event) => {
    await sql(
      "insert into outbox (event_id, group_id, event_type, payload) values ($1, $2, $3, $4::text::jsonb)",
      [event.id, event.group, event.type, encodePayload(event)],
    );
    await deliver(event);
  };
  const version = (subject: string, number: number, minor = 900n) =>
    expense({ event: id(`e${subject}${number}`), expense: id(subject), minor, version: number });
  await record();
  for (const subject of ["1", "2", "3"]) {
    await record(version(subject, 1));
    await deliver(version(subject, 1));
  }
  await insert(version("4", 1));
  await insert(settlement(id("5"), { event: id("e51"), minor: 100n }));
  await insert(version("6", 1));
  await record(version("1", 2, 600n), version("2", 2, 600n));
  await write("edit", { group, entry: "1", amount: "7" });
  await write("edit", { group, entry: "2", amount: "6" });
  await sql(
    "insert into parked_events values ($1, $2, $3, 'expense.created', '{}', 'conflict', $4)",
    [id("bad"), group, `expense:${id("3")}`, START],
  );
  await write("remove", { group, entry: "3" });
  await sql("update parked_events set subject = $1", [`expense:${id("6")}`]);
  await write("edit", { group, entry: "6", title: "Jam" });
  await write("edit", { group, entry: "4", title: "Jam" });
  await write("edit", { group, entry: "5", amount: "2" });
  for (let round = 0; round < 2; round += 1) await write("undo", { group });
  await write("remove", { group, entry: "5" });
}

/** Imports more rows than one batch holds, and then a corrected version. */
async function importSheets({ command, write }: Writer): Promise<void> {
  const group = "Sheet";
  const line = `import a.csv --group ${group} --sheet bills`;
  const toSheet = (first: number, last: number, amount: (row: number) => number) => {
    const rows = Array.from({ length: last - first }, (_, index) => first + index).map(
      (row) => `2026-09-${10 + (row % 20)},Bill ${row},${amount(row)} EUR,${members[row % 3]}`,
    );
    return ["Date,Description,Amount,Payer", ...rows].join("\n");
  };
  await write("addPeople", { group, members });
  await command(
    `${line} --dry-run`,
    toSheet(0, 4, () => 10),
  );
  await command(
    line,
    toSheet(0, 260, (row) => row + 1),
  );
  await command(
    line,
    toSheet(0, 260, (row) => row + 1),
  );
  const corrected = toSheet(2, 263, (row) => row + (row % 100 === 5 ? 2 : 1));
  await command(`${line} --drop-missing`, corrected);
  await command(`undo --group ${group} --yes`);
  const splitwise = [
    "Date,Description,Category,Cost,Currency,Ann,Bea,Dan",
    "2026-09-01,Taxi,General,900,JPY,600,-300,-300",
  ];
  await command(`import a.csv --group ${group}`, splitwise.join("\n"));
  await write("settle", { group, rates: { into: "EUR", rates: ["JPY=0.0061"] } });
  await write("undo", { group });
}
