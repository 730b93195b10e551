import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { format } from "node:util";
import {
  add,
  addPeople,
  balances,
  edit,
  migrate,
  open,
  orThrow,
  record,
  settle,
  why,
} from "evenly";
import pg from "pg";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import type { PostgresServer } from "../scripts/servers/postgres.ts";
import { listInstallations, startServer } from "../scripts/servers/postgres.ts";
import { runEvenly } from "./testing/evenly.ts";

// Runs every recipe of the manual exactly as it is written.

const text = ["library", "events"]
  .map((page) => readFileSync(`docs/evenly/${page}.md`, "utf8"))
  .join("");
const getRecipe = (title: string) =>
  new RegExp(`## ${title}\\n[\\s\\S]*?\`\`\`(?:ts|sql)\\n([\\s\\S]*?)\`\`\``).exec(text)?.[1] ?? "";

mkdirSync("build", { recursive: true });
const directory = mkdtempSync("build/recipes-");
let server: PostgresServer;
let url: string;
beforeAll(async () => {
  const [installation] = await listInstallations();
  if (installation === undefined) throw new Error("there is no PostgreSQL here");
  server = await startServer(installation);
  url = server.url();
  orThrow(await migrate({ server: url }));
  const ledger = orThrow(await open({ server: url }));
  const people = { group: "Office", members: ["Asha", "Jonas", "Mia"] };
  orThrow(await addPeople(ledger, people, { at: "2026-10-03T08:00:00.000Z", seed: "office" }));
  await ledger.close();
  await runSql("create table orders (title text unique)");
});
afterAll(async () => {
  await server.stop();
  rmSync(directory, { recursive: true, force: true });
});

async function runSql(statement: string): Promise<number | null> {
  const client = new pg.Client(url);
  await client.connect();
  const { rowCount } = await client.query(statement);
  await client.end();
  return rowCount;
}

/** Writes a new file each time, because Node runs a module only once. */
function writeRecipeFile(source: string): string {
  const file = join(mkdtempSync(join(directory, "run-")), "recipe.ts");
  writeFileSync(file, source);
  return file;
}

/** Runs a recipe in this process, and returns what it printed. */
async function runRecipe(source: string): Promise<string> {
  const lines: string[] = [];
  const log = vi.spyOn(console, "log").mockImplementation((...values) => {
    lines.push(`${format(...values)}\n`);
  });
  const warn = vi.spyOn(console, "warn");
  vi.stubEnv("DATABASE_URL", url);
  try {
    await import(pathToFileURL(writeRecipeFile(source)).href);
    expect(warn).not.toHaveBeenCalled();
    return lines.join("");
  } finally {
    log.mockRestore();
    warn.mockRestore();
    vi.unstubAllEnvs();
  }
}

async function listBalances(): Promise<readonly string[]> {
  const ledger = orThrow(await open({ server: url }));
  const rows = orThrow(await balances(ledger));
  await ledger.close();
  return rows.map(({ name, text: amount }) => `${name} ${amount}`).sort();
}

test("settling a trip in one currency clears every balance in all three", async () => {
  const now = () => ({ at: "2026-10-03T08:00:00.000Z", seed: crypto.randomUUID() });
  const ledger = orThrow(await open({ memory: true }));
  orThrow(await addPeople(ledger, { group: "Kyoto", members: ["Asha", "Jonas", "Mia"] }, now()));
  for (const expense of [
    { title: "Hotel", amount: "48000 JPY", paid: "Asha" },
    { title: "Dinner", amount: "96.50 EUR", paid: "Jonas", for: "Asha,Jonas" },
    { title: "Train", amount: "5400 INR", paid: "Mia=3000,Asha" },
  ])
    orThrow(await add(ledger, expense, now()));
  orThrow(await edit(ledger, { entry: "Dinner", amount: "98.50 EUR" }, now()));
  expect(orThrow(await why(ledger, { member: "Asha" }))).toHaveLength(3);
  const rates = { into: "EUR", rates: ["JPY=0.0061", "INR=0.011"] };
  orThrow(await settle(ledger, { rates }, now()));
  const amounts = orThrow(await balances(ledger)).map((row) => row.text);
  await ledger.close();
  expect(amounts).toEqual(Array(9).fill(expect.stringMatching(/^0(\.00)? (EUR|INR|JPY)$/)));
});

test('the documented "Joining a transaction" recipe commits an order and its expense together, or neither', async () => {
  await runRecipe(getRecipe("Joining a transaction"));
  const afterFirstRun = ["Asha 20.00 EUR", "Jonas -10.00 EUR", "Mia -10.00 EUR"];
  expect(await listBalances()).toEqual(afterFirstRun);
  // The unique constraint rejects a second order with this title.
  await expect(runRecipe(getRecipe("Joining a transaction"))).rejects.toThrow("orders_title_key");
  expect(await listBalances()).toEqual(afterFirstRun);
  // Now the ledger rejects the expense, so the order is rolled back too.
  await runSql("delete from orders");
  const withStranger = getRecipe("Joining a transaction")
    .replace('paid: "Asha"', 'paid: "Zoe"')
    .replace("order 1", "order 2");
  await expect(runRecipe(withStranger)).rejects.toThrow('there is no "Zoe" in Office');
  expect(await runSql("select from orders")).toBe(0);
});

test("an event inserted by the plain SQL recipe is relayed, appears in the feed, and can be edited and deleted", async () => {
  expect(await runSql(getRecipe("Plain SQL"))).toBe(1);
  const locationArgs = ["--database", url] as const;
  expect((await runEvenly("relay", ...locationArgs)).out).toContain("1 applied, ");
  expect((await runEvenly("feed", ...locationArgs)).out).toContain(
    "Asha paid 9.00 EUR for “Coffee”",
  );
  expect(await listBalances()).toEqual(["Asha 26.00 EUR", "Jonas -13.00 EUR", "Mia -13.00 EUR"]);
  const edited = await runEvenly("edit", "Coffee", "--amount", "12", "--yes", ...locationArgs);
  expect(edited).toMatchObject({ status: 0, err: "" });
  expect(await listBalances()).toEqual(["Asha 28.00 EUR", "Jonas -14.00 EUR", "Mia -14.00 EUR"]);
  expect(await runEvenly("delete", "Coffee", "--yes", ...locationArgs)).toMatchObject({
    status: 0,
    err: "",
  });
  expect(await listBalances()).toEqual(["Asha 20.00 EUR", "Jonas -10.00 EUR", "Mia -10.00 EUR"]);
  expect(await runEvenly("verify-ledger", ...locationArgs)).toMatchObject({ status: 0 });
});

test("the outbox consumer recipe receives each event once, and nothing on a second run", async () => {
  const first = await runRecipe(getRecipe("Outbox consumer"));
  expect(first).toContain("expense.created Toner\n");
  expect(first).toContain("expense.created Coffee\n");
  expect(await runRecipe(getRecipe("Outbox consumer"))).toBe("0 events\n");
});

test("groups with the same name stay separate if record creates them", async () => {
  const ledger = orThrow(await open({ server: url }));
  for (const owner of ["Ann", "Cy"]) {
    const group = crypto.randomUUID();
    const members = [{ id: crypto.randomUUID(), name: owner }];
    orThrow(await record(ledger, { groups: [{ id: group, name: "Holiday", members }] }));
    const now = { at: "2026-10-03T08:00:00.000Z", seed: group };
    const added = orThrow(await addPeople(ledger, { group, members: ["Bea"] }, now));
    expect(added.text).toBe("Added to Holiday: Bea.");
  }
  await ledger.close();
});
