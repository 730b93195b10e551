import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { afterAll, expect, onTestFinished } from "vitest";
import { findClientPrograms } from "../../scripts/servers/client-programs.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import { createNodeServices } from "../commands/node-services.ts";
import type { LocationFlags } from "../commands/open-location.ts";
import { getText } from "../store/row.ts";
import { readAllRows } from "./backups.testing.ts";
import { runEvenlyWith } from "./evenly.ts";
import { findReplacingCommand } from "./printed-commands.ts";
import { upgradeCommand, upgradeSheet } from "./upgrade-steps.ts";

const releases = "tests/release/fixtures";
export const fixtureDirectories = readdirSync(releases)
  // Later releases stored a backup or a program, which tests/release restores.
  .filter((release) => release.localeCompare("0.10.0", "en", { numeric: true }) < 0)
  .sort()
  .map((release) =>
    release === "0.1.0" ? "ledger/testing/stored" : `${releases}/${release}/ledger`,
  );

/** The stored ledgers of all releases, oldest first: each dump or data directory, and the directory of its fixtures. */
export const storedLedgers = fixtureDirectories.flatMap((directory) =>
  readdirSync(directory)
    .filter((name) => name === "ledger.sql" || name === "folder.tar.br")
    .map((name) => [`${directory}/${name}`, directory] as const),
);

type Store = "local" | "server";

/**
 * Starts a server for a test file. `expectMoves` moves a stored ledger through new stores by backup and restore, and
 * compares its content in each. It then continues the ledger in the last store of each kind.
 */
export async function useReleaseLedgers() {
  const programs = await findClientPrograms();
  if (programs === undefined) throw new Error("this machine has no PostgreSQL with psql");
  const server = await startServer(programs.installation);
  const psql = (database: string, script: string) =>
    programs.psql(server.url("postgres", database), script);
  psql(
    "postgres",
    "create role books login createrole; create role ledger_app; grant ledger_app to books",
  );
  const scratch = mkdtempSync(join(tmpdir(), "evenly-releases-"));
  afterAll(async () => {
    await server.stop();
    rmSync(scratch, { recursive: true, force: true });
  });

  let databaseCount = 0;
  const createDatabase = (script = ""): LocationFlags => {
    databaseCount += 1;
    const name = `ledger_${databaseCount}`;
    psql("postgres", `create database ${name} owner books`);
    if (script !== "") psql(name, script);
    return { database: server.url(script === "" ? "books" : "postgres", name) };
  };

  const loadFixture = (file: string, directory: string): LocationFlags => {
    // Older versions of psql do not support a dump's \restrict lines.
    if (isDump(file))
      return createDatabase(readFileSync(file, "utf8").replace(/^\\(un)?restrict .*$/gm, ""));
    execFileSync("tar", ["-xf", "-", "-C", directory], {
      input: brotliDecompressSync(readFileSync(file)),
    });
    return { data: join(directory, "folder") };
  };

  const expectMoves = async (file: string, fixtures: string, route: readonly Store[]) => {
    const directory = mkdtempSync(join(scratch, "ledger-"));
    let ledger = await openLedger(loadFixture(file, directory), fixtures);
    const stored = await readContent(ledger);
    // The events from before migration 0018 get 0 in both of its columns.
    const outbox = stored.rows["outbox"]?.map((row) => row.replace(/\)$/, ",0,0)"));
    const expected = { ...stored, rows: { ...stored.rows, outbox } };
    expect(stored.rows["postings"]?.length).toBeGreaterThan(0);
    const lastByStore = new Map<Store, OpenLedger>();
    for (const [index, store] of route.entries()) {
      const backup = join(directory, `${index}.backup`);
      await ledger.evenly("backup", backup);
      ledger = await openLedger(
        store === "local" ? { data: join(directory, `${index}`) } : createDatabase(),
        fixtures,
      );
      await ledger.evenly("restore", backup);
      expect(await readContent(ledger)).toEqual(expected);
      lastByStore.set(store, ledger);
    }
    for (const moved of lastByStore.values()) {
      // The relay exits with 1 if it reads a parked event.
      expect(await moved.run("relay")).toMatchObject({
        out: expect.stringMatching(/^read \d+/),
        err: "",
      });
      await followSteps(moved, fixtures);
    }
  };
  return { expectMoves };
}

/** Returns the route from local to server to local. A dump is first moved to a local ledger. */
export function getRoundTrip(file: string): readonly Store[] {
  return isDump(file) ? ["local", "server", "local"] : ["server", "local"];
}

/** Reads the commands that a release recorded, each with the balances that it gives. */
export function readSteps(fixtures: string): readonly string[] {
  const file = join(fixtures, "expected", "later.txt");
  return existsSync(file) ? readFileSync(file, "utf8").trimEnd().split("\n") : [];
}

function isDump(file: string): boolean {
  return file.endsWith(".sql");
}

/** Opens a ledger once for all commands, because opening a data directory is slow. */
async function openLedger(location: LocationFlags, fixtures: string) {
  const database = await createNodeServices().open(location, "create");
  onTestFinished(() => database.close());
  const flags = Object.entries(location).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  const files = readdirSync(fixtures)
    .filter((name) => name.endsWith(".csv"))
    .map((name) => ({ name, text: upgradeSheet(readFileSync(join(fixtures, name), "utf8")) }));
  const open = async () => ({ ...database, close: async () => undefined });
  const run = (...args: readonly string[]) => runEvenlyWith({ open, files }, [...args, ...flags]);
  const evenly = async (...args: readonly string[]) => {
    const { status, out, err } = await run(...args);
    expect(status, `evenly ${args.join(" ")}: ${out}${err}`).toBe(0);
    return out;
  };
  return { database, run, evenly };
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
async function followSteps({ database, run }: OpenLedger, fixtures: string): Promise<void> {
  // The steps of release 0.8.0 omit a flag.
  const flags = fixtures.includes("0.8.0") ? ["--column", "Who ate=sharers"] : [];
  for (const [index, step] of readSteps(fixtures).entries()) {
    const cells = step.split("|").map((cell) => cell.trim());
    // Since release 0.8.0, the steps omit their group.
    if (cells.length === 2) cells.unshift("Flat");
    const [group = "", command = "", expected = ""] = cells;
    const before = await readAllRows(database);
    const after = expected.split(", ").filter(Boolean);
    const args = upgradeCommand(command, { group, balances: after });
    const first = await run(...args, "--group", group, ...flags);
    const advice = findReplacingCommand(first.err);
    const { status, err } = advice === undefined ? first : await run(...advice);
    expect(status, `${step}: ${err}`).toBe(0);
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
    expect(balances.map((row) => getText(row, "balance")).sort(), step).toEqual(after.toSorted());
  }
}
