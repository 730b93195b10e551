import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { addPeople, balances, migrate, open, orThrow } from "evenly";
import pg from "pg";
import { afterAll, beforeAll, expect, test } from "vitest";
import { freePort } from "../scripts/free-port.ts";
import type { Server } from "../scripts/servers/postgres.ts";
import { listInstallations, startServer } from "../scripts/servers/postgres.ts";
import { evenly } from "./testing/evenly.ts";

// Every recipe is run as it is written.

const text = readFileSync("docs/evenly/recipes.md", "utf8");
const recipe = (title: string) =>
  new RegExp(`## ${title}\\n[\\s\\S]*?\`\`\`(?:ts|sql)\\n([\\s\\S]*?)\`\`\``).exec(text)?.[1] ?? "";

mkdirSync("build", { recursive: true });
const folder = mkdtempSync("build/recipes-");
let server: Server;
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
  await sql("create table orders (title text unique)");
});
afterAll(async () => {
  await server.stop();
  rmSync(folder, { recursive: true, force: true });
});

async function sql(statement: string): Promise<number | null> {
  const client = new pg.Client(url);
  await client.connect();
  const { rowCount } = await client.query(statement);
  await client.end();
  return rowCount;
}

function written(title: string): string {
  const file = join(folder, `${title.replaceAll(" ", "-")}.ts`);
  writeFileSync(file, recipe(title));
  return file;
}

function run(title: string) {
  const env = { ...process.env, DATABASE_URL: url };
  // As `evenly` itself does, see main.ts.
  const options = ["--liftoff-only", "--import=./tests/support/with-empty-cluster.ts"];
  return spawnSync(process.execPath, [...options, written(title)], { encoding: "utf8", env });
}

async function owed(): Promise<readonly string[]> {
  const ledger = orThrow(await open({ server: url }));
  const all = orThrow(await balances(ledger));
  await ledger.close();
  return all.map(({ name, text: amount }) => `${name} ${amount}`).sort();
}

test("a trip, in fewer than 40 lines", () => {
  expect(recipe("Trip expenses").split("\n").length).toBeLessThan(40);
  const { stdout, stderr } = run("Trip expenses");
  expect(stderr).toBe("");
  const left = stdout.trimEnd().split("\n").slice(-9);
  expect(left.filter((line) => !/^(Asha|Jonas|Mia) 0(\.00)? (EUR|INR|JPY)$/.test(line))).toEqual(
    [],
  );
});

test("an order and its expense: both, or neither", async () => {
  expect(run("Joining a transaction")).toMatchObject({ stderr: "", status: 0 });
  const once = ["Asha 20.00 EUR", "Jonas -10.00 EUR", "Mia -10.00 EUR"];
  expect(await owed()).toEqual(once);
  // The table takes no second order of this title.
  expect(run("Joining a transaction").status).toBe(1);
  expect(await owed()).toEqual(once);
  // And here the ledger takes no expense: the order is gone with it.
  await sql("delete from orders");
  const file = join(folder, "stranger.ts");
  writeFileSync(file, recipe("Joining a transaction").replace('paid: "Asha"', 'paid: "Zoe"'));
  const env = { ...process.env, DATABASE_URL: url };
  const refused = spawnSync(process.execPath, [file], { encoding: "utf8", env });
  expect(refused.stderr).toContain('there is no "Zoe" in Office');
  expect(await sql("select from orders")).toBe(0);
});

test("an event in SQL alone is relayed, has its title in the feed, and can be corrected", async () => {
  expect(await sql(recipe("Plain SQL"))).toBe(1);
  const at = ["--database", url] as const;
  expect((await evenly("relay", ...at)).out).toContain("1 applied, ");
  expect((await evenly("feed", ...at)).out).toContain("Asha paid 9.00 EUR for “Coffee”");
  expect(await owed()).toEqual(["Asha 26.00 EUR", "Jonas -13.00 EUR", "Mia -13.00 EUR"]);
  const edited = await evenly("edit", "Coffee", "--amount", "12", "--yes", ...at);
  expect(edited).toMatchObject({ status: 0, err: "" });
  expect(await owed()).toEqual(["Asha 28.00 EUR", "Jonas -14.00 EUR", "Mia -14.00 EUR"]);
  expect(await evenly("delete", "Coffee", "--yes", ...at)).toMatchObject({ status: 0, err: "" });
  expect(await owed()).toEqual(["Asha 20.00 EUR", "Jonas -10.00 EUR", "Mia -10.00 EUR"]);
  expect(await evenly("verify-ledger", ...at)).toMatchObject({ status: 0 });
});

test("a consumer gets each event once, unless it fails", () => {
  const first = run("Outbox consumer");
  expect(first.stderr).toBe("");
  expect(first.stdout).toContain("expense.created Toner\n");
  expect(first.stdout).toContain("expense.created Coffee\n");
  expect(run("Outbox consumer").stdout).toBe("0 events\n");
});

test("a form adds an expense once, however often it is sent, and says what is wrong", async () => {
  const port = await freePort();
  const env = { ...process.env, DATABASE_URL: url, PORT: String(port) };
  const form = spawn(process.execPath, [written("Web form")], { env, stdio: "ignore" });
  try {
    const address = `http://127.0.0.1:${port}/`;
    const page = await firstAnswer(address, form);
    const seed = /name="seed" type="hidden" value="([^"]+)"/.exec(page)?.[1] ?? "";
    const send = async (amount: string) => {
      const body = new URLSearchParams({ seed, title: "<b>Tea</b>", amount, paid: "Jonas" });
      const answer = await fetch(address, { method: "POST", body });
      return { status: answer.status, said: await answer.text() };
    };
    expect(await send("nine")).toMatchObject({ status: 422 });
    const added = await send("9 EUR");
    expect(added.status).toBe(200);
    expect(added.said).toContain("Jonas paid 9.00 EUR for “&#60;b&#62;Tea");
    expect(await send("9 EUR")).toMatchObject({ status: 200 });
    expect(await owed()).toEqual(["Asha 17.00 EUR", "Jonas -4.00 EUR", "Mia -13.00 EUR"]);
  } finally {
    form.kill();
  }
});

async function firstAnswer(address: string, form: ChildProcess): Promise<string> {
  while (form.exitCode === null) {
    const answer = await fetch(address).catch(() => undefined);
    if (answer !== undefined) return answer.text();
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  throw new Error(`the form ended with ${form.exitCode}`);
}
