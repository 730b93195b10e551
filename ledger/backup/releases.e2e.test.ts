import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { findClientPrograms } from "../../scripts/servers/client-programs.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import { createNodeServices } from "../commands/node-services.ts";
import type { LocationFlags } from "../commands/open-location.ts";
import { getText } from "../store/row.ts";
import { readAllRows } from "../testing/backups.testing.ts";
import { runEvenlyWith } from "../testing/evenly.ts";

const programs = await findClientPrograms();
if (programs === undefined) throw new Error("this machine has no PostgreSQL with psql");
const server = await startServer(programs.installation);
const psql = (role: string, database: string, script: string) =>
  programs.psql(server.url(role, database), script);
psql(
  "postgres",
  "postgres",
  "create role books login createrole; create role ledger_app; grant ledger_app to books",
);
const scratch = mkdtempSync(join(tmpdir(), "evenly-releases-"));
afterAll(async () => {
  await server.stop();
  rmSync(scratch, { recursive: true, force: true });
});

const releases = "tests/release/fixtures";
const fixtureDirectories = readdirSync(releases)
  // These releases stored no ledger, or a backup, which tests/release restores.
  .filter((release) => !["0.10.0", "0.11.0", "0.12.0", "0.13.0", "0.14.0"].includes(release))
  .sort()
  .map((release) =>
    release === "0.1.0" ? "ledger/testing/stored" : `${releases}/${release}/ledger`,
  );
const storedLedgers = fixtureDirectories.flatMap((directory) =>
  readdirSync(directory)
    .filter((name) => name === "ledger.sql" || name === "folder.tar.br")
    .map((name) => [`${directory}/${name}`, directory] as const),
);

let databaseCount = 0;

function createDatabase(script = ""): LocationFlags {
  databaseCount += 1;
  const name = `ledger_${databaseCount}`;
  psql("postgres", "postgres", `create database ${name} owner books`);
  if (script !== "") psql("postgres", name, script);
  return { database: server.url(script === "" ? "books" : "postgres", name) };
}

function loadFixture(file: string, directory: string): LocationFlags {
  // Older versions of psql do not support a dump's \restrict lines.
  if (file.endsWith(".sql"))
    return createDatabase(readFileSync(file, "utf8").replace(/^\\(un)?restrict .*$/gm, ""));
  execFileSync("tar", ["-xf", "-", "-C", directory], {
    input: brotliDecompressSync(readFileSync(file)),
  });
  return { data: join(directory, "folder") };
}

/** Opens a ledger once for all commands, because opening a data directory takes seconds. */
async function openLedger(location: LocationFlags, fixtures: string) {
  const database = await createNodeServices().open(location, "create");
  onTestFinished(() => database.close());
  const flags = Object.entries(location).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  const files = readdirSync(fixtures)
    .filter((name) => name.endsWith(".csv"))
    .map((name) => ({ name, text: readFileSync(join(fixtures, name), "utf8") }));
  const open = async () => ({ ...database, close: async () => undefined });
  const run = (...args: readonly string[]) => runEvenlyWith({ open, files }, [...args, ...flags]);
  const evenly = async (...args: readonly string[]) => {
    const { status, out, err } = await run(...args);
    expect(status, `evenly ${args.join(" ")}: ${out}${err}`).toBe(0);
    return out;
  };
  return { database, run, evenly, isLocal: location.data !== undefined };
}

type OpenLedger = Awaited<ReturnType<typeof openLedger>>;

/** Reads what must survive. A restore adds a relay epoch and migrates, and a dump's checkpoints are invalid. */
async function readContent({ database, evenly }: OpenLedger) {
  const {
    relay_epochs: _epochs,
    relay_checkpoints: _checkpoints,
    schema_migrations: _migrations,
    currencies: _currencies,
    ...rows
  } = await readAllRows(database);
  const groups = await database.transaction("snapshot", (session) =>
    session.query("select group_id::text as id from groups order by 1"),
  );
  const logs: string[] = [];
  for (const group of groups) logs.push(await evenly("log", "--group", getText(group, "id")));
  return {
    rows: Object.fromEntries(Object.entries(rows).filter(([, { length }]) => length > 0)),
    logs,
    balances: await evenly("balances"),
    heads: await evenly("heads"),
  };
}

/** Runs the commands that the release recorded, such as known sheets and `undo`, and checks the balances after each. */
async function followSteps({ database, evenly }: OpenLedger, fixtures: string): Promise<void> {
  // The steps of release 0.8.0 omit a flag.
  const flags = fixtures.includes("0.8.0") ? ["--column", "Who ate=sharers"] : [];
  for (const [index, step] of readSteps(fixtures).entries()) {
    const cells = step.split("|").map((cell) => cell.trim());
    // Since release 0.8.0, the steps omit their group.
    if (cells.length === 2) cells.unshift("Flat");
    const [group = "", command = "", expected = ""] = cells;
    const before = await readAllRows(database);
    await evenly(...command.split(" "), "--group", group, ...flags);
    // Each list begins with a file whose rows are all in the ledger.
    if (index === 0)
      expect((await readAllRows(database))["journals"], step).toEqual(before["journals"]);
    const balances = await database.transaction("snapshot", (session) =>
      session.query(
        `select concat_ws(' ', m.name, amount_minor, currency) as balance
         from balances join members as m using (group_id, member_id) join groups as g using (group_id)
         where g.name = $1 and amount_minor <> 0`,
        [group],
      ),
    );
    expect(balances.map((row) => getText(row, "balance")).sort(), step).toEqual(
      expected.split(", ").filter(Boolean).sort(),
    );
  }
}

function readSteps(fixtures: string): readonly string[] {
  const file = join(fixtures, "expected", "later.txt");
  return existsSync(file) ? readFileSync(file, "utf8").trimEnd().split("\n") : [];
}

test("every release has a stored ledger, and most have later commands", () => {
  expect(new Set(storedLedgers.map(([, fixtures]) => fixtures)).size).toBe(
    fixtureDirectories.length,
  );
  expect(
    fixtureDirectories.filter((fixtures) => readSteps(fixtures).length > 0).length,
  ).toBeGreaterThanOrEqual(6);
});

test.each(storedLedgers)(
  "%s keeps its rows, log, balances and anchor from local to server to local",
  async (file, fixtures) => {
    const directory = mkdtempSync(join(scratch, "ledger-"));
    let moveCount = 0;
    const original = await openLedger(loadFixture(file, directory), fixtures);
    const stored = await readContent(original);
    // The events from before migration 0018 get 0 in both of its columns.
    const outbox = stored.rows["outbox"]?.map((row) => row.replace(/\)$/, ",0,0)"));
    const expected = { ...stored, rows: { ...stored.rows, outbox } };
    expect(stored.rows["postings"]?.length).toBeGreaterThan(0);
    const move = async (source: OpenLedger, to: "local" | "server") => {
      moveCount += 1;
      const backup = join(directory, `${moveCount}.backup`);
      await source.evenly("backup", backup);
      const target = await openLedger(
        to === "local" ? { data: join(directory, `${moveCount}`) } : createDatabase(),
        fixtures,
      );
      await target.evenly("restore", backup);
      expect(await readContent(target)).toEqual(expected);
      return target;
    };
    const onServer = await move(
      original.isLocal ? original : await move(original, "local"),
      "server",
    );
    const local = await move(onServer, "local");
    for (const ledger of [onServer, local]) {
      // The relay exits with 1 if it reads a parked event.
      expect(await ledger.run("relay")).toMatchObject({
        out: expect.stringMatching(/^read \d+/),
        err: "",
      });
      await followSteps(ledger, fixtures);
    }
  },
);
