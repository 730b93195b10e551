import { hash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import pg from "pg";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { copyOfFixture, fixturePath, fixtureText, scratchDirectory } from "./fixture-files.ts";
import { checkTypes, installedPackages, runNode } from "./installed-packages.ts";
import {
  commandsOn,
  expectStoredReports,
  importEvenly,
  type LedgerCommands,
  linkEvenly,
  putEvenlyOnPath,
} from "./ledger-commands.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

const localBackup = fixtureText("0.9.0/ledger/local.backup");
const localContent = localBackup.slice(0, localBackup.lastIndexOf('{"sha256"'));

/** Creates an empty database. Its commands run in `directory`. */
function createDatabase(directory?: string, options = "") {
  const { url, psql } = server.createDatabase(options);
  return { url, psql, evenly: commandsOn(installed, ["--database", url], directory) };
}

/** Compares the balances, the log and the anchor with those of the server's ledger. */
function expectStoredFacts(evenly: LedgerCommands): void {
  const reports = ["expected/server-balances.json", "expected/server-log.json"];
  expectStoredReports(evenly, "0.9.0", reports);
  // That ledger has one parked event, and no other finding.
  const report = evenly("verify-ledger --anchor server-heads.json --format json", 1);
  const { parkedEvents, anchor } = JSON.parse(report);
  expect(parkedEvents).toHaveLength(1);
  expect(anchor).toMatchObject({ lost: [] });
}

describe("a backup of release 0.9.0", () => {
  test("restores with a byte order mark and CRLF, but not without its last line or into a ledger with data", () => {
    const directory = scratchDirectory();
    const { evenly } = createDatabase(directory);
    writeFileSync(path.join(directory, "short"), localContent);
    writeFileSync(path.join(directory, "crlf"), `\uFEFF${localBackup.replaceAll("\n", "\r\n")}`);
    evenly("restore short", 2);
    evenly("restore crlf");
    evenly("restore crlf", 2);
  });

  test("from a server moves to a directory and back, where calls, consumers and the relay continue", () => {
    const directory = copyOfFixture("0.9.0/ledger");
    const local = commandsOn(installed, ["--data", "copy"], directory);
    local("restore server.backup");
    expectStoredFacts(local);
    local("backup local.backup --overwrite");
    const { url, evenly, psql } = createDatabase(directory);
    evenly("restore local.backup");
    expectStoredFacts(evenly);

    const countJournals = () => Number(/\d+/.exec(psql("select count(*) from journals")));
    const before = countJournals();
    linkEvenly(installed, directory);
    const env = { DATABASE_URL: url, ...putEvenlyOnPath(directory) };
    expect(runNode(["continue.mjs"], directory, env)).toMatchObject({ status: 0 });
    expect(countJournals()).toBe(before + 1);
    expect(evenly("log --group Office")).toContain("Paper");
  });
});

describe("the library, as in release 0.9.0,", () => {
  const withDigest = (content: string) => `${content}{"sha256":"${hash("sha256", content)}"}\n`;
  const problem = (code: string) => ({ ok: false, problem: { code } });

  test("returns the problem codes of restore, and the parked events of a restored ledger", async () => {
    const { restore, orThrow } = await importEvenly(installed);
    const { url } = createDatabase();
    const file = path.join(scratchDirectory(), "a.backup");
    expect(await restore({ server: url }, { file: "" })).toMatchObject(problem("shape"));
    expect(await restore({ server: url }, { file })).toMatchObject(problem("cannot_read"));
    const redated = localContent.replace(/(?<="table":"journals".*\n.*?)"2026-/, '"2025-');
    for (const [code, text] of [
      ["not_a_backup", "date,title\n"],
      ["backup_damaged", localContent],
      ["backup_damaged", localBackup.replace("Flat", "Flap")],
      ["backup_newer", withDigest(localContent.replace("backup/1", "backup/999"))],
      ["backup_newer", withDigest(localContent.replace("0017_", "9999_"))],
      ["verification_failed", withDigest(redated)],
    ] as const) {
      writeFileSync(file, text);
      expect(await restore({ server: url }, { file })).toMatchObject(problem(code));
    }

    const statuses: string[] = [];
    const stored = {
      file: fixturePath("0.9.0/ledger/server.backup"),
      progress: (status: string) => statuses.push(status),
    };
    server.psql("create role guest login");
    expect(await restore({ server: url.replace("//postgres", "//guest") }, stored)).toMatchObject(
      problem("not_permitted"),
    );
    expect(orThrow(await restore({ server: url }, stored))).toMatchObject({
      journals: 21,
      postings: 60,
      parked: [{ code: "parkedEvents" }],
    });
    expect(statuses).not.toEqual([]);
    expect(await restore({ server: url }, stored)).toMatchObject(problem("not_empty"));
  });

  test("returns the problem codes and findings of backup, and replaces a file only with an intact ledger", async () => {
    const { backup, restore, open, join, orThrow } = await importEvenly(installed);
    const { url, evenly, psql } = createDatabase();
    orThrow(await restore({ server: url }, { file: fixturePath("0.9.0/ledger/local.backup") }));
    const ledger = orThrow(await open({ server: url }));
    onTestFinished(() => ledger.close());
    const directory = scratchDirectory();
    const named = (name: string) => ({ file: path.join(directory, name) });
    const { file } = named("a");

    const intact = { journals: 9, postings: 36, findings: [], warnings: [] };
    expect(orThrow(await backup(ledger, { file }))).toMatchObject(intact);
    expect(await backup(ledger, { file })).toMatchObject(problem("file_exists"));
    expect(orThrow(await backup(ledger, { file, overwrite: true }))).toMatchObject(intact);
    expect(await backup(ledger, named("missing/a"))).toMatchObject(problem("cannot_write"));
    expect(await backup(ledger, { file: "" })).toMatchObject(problem("shape"));

    const client = new pg.Client(url);
    await client.connect();
    onTestFinished(() => client.end());
    await client.query("begin");
    expect(await backup(await join(client), named("b"))).toMatchObject(problem("joined"));
    await client.query("rollback");

    const earlier = readFileSync(file, "utf8");
    psql("update balances set amount_minor = amount_minor + 1");
    expect(await backup(ledger, { file, overwrite: true })).toMatchObject(
      problem("verification_failed"),
    );
    evenly(["backup", file, "--overwrite"], 2);
    expect(readFileSync(file, "utf8")).toBe(earlier);
    expect(orThrow(await backup(ledger, named("c"))).findings).toContainEqual(
      expect.objectContaining({ code: "driftedBalances" }),
    );
    evenly(["backup", named("d").file], 1);

    psql("alter table groups add column note text");
    expect(await backup(ledger, named("e"))).toMatchObject(problem("unknown_column"));
  });
});

test("programs whose types are inferred from the library's functions compile, as in release 0.9.0", () => {
  const program = `
    import { add, addPeople, edit, log, orThrow, settle } from "evenly";
    import type { DetailedEntry, Entry, Ledger, Log, Result, WriteOptions } from "evenly";
    import type { AddInput, AddPeopleInput, EditInput, SettleInput, WriteResult } from "evenly";
    declare const ledger: Ledger;
    declare const options: WriteOptions;
    declare const stored: Result<readonly Log[]>;
    type Names = string | readonly string[] | undefined;

    let entries = orThrow(await log(ledger))[0].entries;
    export const title: string | null = (entries[0] as DetailedEntry).title;
    entries = [] as readonly Entry[];
    export const stub: typeof log = async () => stored;
    export const readers = [
      (input: Parameters<typeof add>[1]): Names => input.for ?? input.paid,
      (input: Parameters<typeof edit>[1]): Names => input.for ?? input.paid,
      (input: Parameters<typeof addPeople>[1]): Names => input.members,
      (input: Parameters<typeof settle>[1]): Names => input.by,
    ];
    export const wrappers: (typeof add)[] = [
      (ledger, input, options) => add(ledger, input, options),
      (...args) => add(...args),
      (...args: Parameters<typeof add>) => add(...args),
    ];
    declare const done: Result<WriteResult>;
    const createApp = (functions = { add, addPeople, edit, settle }) => functions;
    createApp({
      add: async (ledger: Ledger, input: AddInput) => done,
      addPeople: async (ledger: Ledger, input: AddPeopleInput) => done,
      edit: async (ledger: Ledger, input: EditInput) => done,
      settle: async (ledger: Ledger, input: SettleInput) => done,
    });
    const functions: Pick<typeof import("evenly"), "add" | "addPeople" | "edit" | "settle"> = createApp();
    functions.add = functions.addPeople = functions.edit = functions.settle = async () => done;
    // @ts-expect-error The input is another function's.
    export const wrong: typeof add = async (ledger: Ledger, input: EditInput) => done;
    await add(ledger, { title: "Tea", amount: "3 EUR", paid: [{ name: "Lee, Jr." }, "Ann"] }, options);`;
  expect(checkTypes(installed, "evenly", program)).toMatchObject({ stdout: "", status: 0 });
});

test("a sheet whose file name is outside the database's encoding is imported once, as in release 0.9.0", () => {
  const directory = scratchDirectory();
  const { evenly } = createDatabase(directory, "encoding 'WIN1252' locale 'C' template template0");
  const rows =
    "Date,Description,Amount,Payer\n2026-01-01,Rent,900 EUR,Ann\n2026-01-12,Food,30 EUR,Bea\n";
  // macOS decomposes the umlaut.
  for (const file of ["stycze\u0144.csv", "Ma\u0308rz.csv"]) {
    writeFileSync(path.join(directory, file), rows);
    evenly(["import", file, "--group", "Flat"]);
  }
  const balances: Record<string, string>[] = JSON.parse(evenly("balances --format json")).groups[0]
    .balances;
  expect(balances.map(({ name, minor }) => `${name} ${minor}`).sort()).toEqual([
    "Ann 43500",
    "Bea -43500",
  ]);
});
