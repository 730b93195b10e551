import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { encodeEvents } from "@receipts/formats/ledger/events.ts";
import pg from "pg";
import { afterAll, afterEach, describe, expect, test, vi } from "vitest";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { createShellUser } from "../commands/shell-user.ts";
import { migrate, open, orThrow, restore } from "../index.ts";
import { editStoredBackup, storedBackupFile } from "../testing/backups.testing.ts";
import { runEvenly, runEvenlyWith } from "../testing/evenly.ts";
import { eventsFile, expense, id } from "../testing/event-fixtures.ts";

const [installation] = await listInstallations();
if (installation === undefined) throw new Error("this machine has no PostgreSQL");
const server = await startServer(installation);
const superuser = new pg.Client(server.url());
await superuser.connect();
afterAll(async () => {
  await superuser.end();
  await server.stop();
});
afterEach(() => vi.unstubAllEnvs());

const createDirectory = () => createTemporaryDirectory(path.join(tmpdir(), "evenly-move-"));

async function createDatabase(name: string): Promise<string> {
  await superuser.query(`create database ${name}`);
  return server.url("postgres", name);
}

/** Runs a script in which `evenly` is this program, and which stops at the first failure. */
function runScript(cwd: string, script: string, variables: NodeJS.ProcessEnv = {}) {
  const main = path.join(import.meta.dirname, "../evenly.mjs");
  const prelude = `evenly() { "${process.execPath}" "${main}" "$@"; }`;
  const env = { ...process.env, ...variables };
  return spawnSync("bash", ["-eo", "pipefail", "-c", `${prelude}\n${script}`], {
    cwd,
    env,
    encoding: "utf8",
  });
}

describe("with - as the file,", async () => {
  const directory = createDirectory();
  const variables = { TMPDIR: createDirectory(), SOURCE: await createDatabase("source") };
  // The backup is larger than the buffer of a pipe.
  const file = path.join(createDirectory(), "large.backup");
  const reason = `"reason","cluster"]\n["9","${"x".repeat(300_000)}",null]\n`;
  writeFileSync(
    file,
    editStoredBackup((text) => text.replace('"reason","cluster"]\n', reason)),
  );
  orThrow(await restore({ server: variables.SOURCE }, { file }));

  test("backup and restore use the standard streams, and print their messages to standard error", async () => {
    const target = await createDatabase("piped");
    const piped = runScript(
      directory,
      `evenly backup - --database "$SOURCE" | tee copy | evenly restore - --database "$TARGET"
       evenly backup - --database "$SOURCE" > redirected`,
      { ...variables, TARGET: target },
    );
    expect(piped).toMatchObject({ status: 0, stdout: "" });
    expect(piped.stderr).toContain("restored and verified 15 journals");
    await runEvenly("backup", file, "--overwrite", "--database", variables.SOURCE);
    for (const name of ["copy", "redirected"])
      expect(readFileSync(path.join(directory, name), "utf8")).toBe(readFileSync(file, "utf8"));
    expect(readdirSync(directory).sort()).toEqual(["copy", "redirected"]);
    expect(readdirSync(variables.TMPDIR).filter((name) => name.startsWith("evenly-"))).toEqual([]);
  });

  test.each([
    ["a reader that stops early", 'evenly backup - --database "$SOURCE" | head -c 0', "output"],
    ["a full disk", 'evenly backup - --database "$SOURCE" > /dev/full', "output"],
    ["truncated input", `head -n 9 "${storedBackupFile}" | evenly restore - --data new`, "input"],
  ])("%s gives exit code 2", (_, script, stream) => {
    expect(runScript(directory, script, variables)).toMatchObject({
      status: 2,
      stdout: "",
      stderr: expect.stringMatching(`^evenly: standard ${stream}`),
    });
    expect(existsSync(path.join(directory, "new"))).toBe(false);
  });
});

const files = [
  {
    name: "events.json",
    text: encodeEvents(eventsFile(expense({ event: id("e1"), expense: id("1"), minor: 900n }))),
  },
  { name: "a.csv", text: "Date,Title,Amount,Currency,Paid by\n2026-10-03,Tea,4,EUR,Ann\n" },
];

/** Runs a command with this process's environment. */
const run = (line: string) => runEvenlyWith({ user: createShellUser(), files }, line.split(" "));

describe("EVENLY_DATABASE", () => {
  test("names the ledger of every command that has no option for one", async () => {
    const [url, home] = [await createDatabase("named"), createDirectory()];
    vi.stubEnv("EVENLY_DATABASE", url);
    vi.stubEnv("XDG_DATA_HOME", home);
    for (const line of [
      "migrate",
      "group add Club Ann Bea --yes",
      "add Soap 8 EUR --paid Ann --yes",
      "import a.csv --group Club --own",
      "import a.csv --group Club --dry-run",
      "import a.csv --group Club --drop-missing",
      "apply events.json",
      "relay",
      `backup ${path.join(createDirectory(), "a.backup")}`,
    ])
      expect(await run(line), line).toMatchObject({ status: 0 });
    const verified = await run("verify-ledger --format json");
    expect(JSON.parse(verified.out).scanned).toMatchObject({ journals: 3 });
    expect((await run("log")).out).toBe((await runEvenly("log", "--database", url)).out);
    expect(readdirSync(home)).toEqual([]);
  });

  test("is named by apply with its server, and without the password of any form of URL", async () => {
    await createDatabase("applied");
    const { host, port } = superuser;
    const address = `host=${host}&port=${port}`;
    const serviceFile = path.join(createDirectory(), "services");
    writeFileSync(serviceFile, `[flat]\nhost=${host}\ndbname=applied\npassword=secret\n`);
    vi.stubEnv("PGSERVICEFILE", serviceFile);
    vi.stubEnv("PGUSER", "postgres");
    vi.stubEnv("PGPORT", `${port}`);
    vi.stubEnv("PGPASSWORD", "secret");
    for (const url of [
      `postgres://postgres:secret@${encodeURIComponent(host)}:${port}/applied`,
      `postgresql+psycopg://postgres:se@c:r%et#@/applied?${address}`,
      `postgres:///applied?${address}&password=secret&sslpassword=secret`,
      `postgres:///applied?pass%77ord=secret&${address}`,
      `postgres://postgres:secret@/applied?host=${createDirectory()},${host}`,
      `socket://postgres:secret@${host}?db=applied`,
      `${host} applied`,
      "postgres://?service=flat",
    ]) {
      vi.stubEnv("EVENLY_DATABASE", url);
      expect(await run("apply events.json"), url).toMatchObject({
        status: 0,
        err: `writing to the ledger in the database "applied" at ${host}, port ${port} (from EVENLY_DATABASE)\n`,
      });
    }
    vi.stubEnv("EVENLY_DATABASE", `host=${host} password=secret`);
    expect(await run("apply events.json")).toMatchObject({
      status: 2,
      err: expect.not.stringContaining("secret"),
    });
  });

  test("changes nothing for a command that names a ledger or needs none, and is named if it is wrong", async () => {
    const url = await createDatabase("other");
    orThrow(await migrate({ server: url }));
    const lines = [
      `balances --database ${url}`,
      `balances --data ${path.join(createDirectory(), "missing")}`,
      "balances --events events.json",
      "import a.csv --group Club",
      "migrate --schema schema.sql",
    ];
    for (const line of lines) {
      vi.stubEnv("EVENLY_DATABASE", "");
      const expected = await run(line);
      vi.stubEnv("EVENLY_DATABASE", server.url("postgres", "missing"));
      expect(await run(line), line).toEqual(expected);
    }
    expect(await run("import a.csv --group Club --result a.json")).toMatchObject({
      status: 0,
      err: expect.stringContaining("nothing was stored in a ledger: pass --own"),
    });
    expect(await run("balances")).toMatchObject({
      status: 2,
      err: expect.stringContaining("EVENLY_DATABASE: cannot reach"),
    });
  });
});

test("after the last step of the guide, commands use the server, and those with the old path fail", async () => {
  const url = await createDatabase("moved");
  orThrow(await restore({ server: url }, { file: storedBackupFile }));
  const guide = readFileSync("docs/evenly/move-to-a-server.md", "utf8");
  const [, lastStep = ""] = [...guide.matchAll(/```sh\n(.*?)```/gs)].at(-1) ?? [];
  // The directory is also the default ledger.
  const home = createDirectory();
  const folder = path.join(home, "evenly");
  mkdirSync(folder);
  const script = lastStep.replaceAll("flat", "evenly").replace(/postgres:\S+/, `'${url}'`);
  expect(runScript(home, `${script}\nevenly balances`)).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("Studio Pune"),
  });

  vi.stubEnv("XDG_DATA_HOME", home);
  for (const command of [
    "balances",
    "add Tea 4 EUR --paid Ann --yes",
    "group add Flat Ann --yes",
    "import a.csv --group Flat --own",
    `restore ${storedBackupFile}`,
  ]) {
    for (const location of ["", ` --data ${folder}`, ` --data ${folder}/`]) {
      const { status, err } = await run(`${command}${location}`);
      expect({ status, err }, `${command}${location}`).toEqual({
        status: 2,
        err: expect.stringContaining("If the ledger has moved to a server"),
      });
    }
  }
  for (const call of [open, migrate])
    expect(await call({ folder })).toMatchObject({ problem: { code: "cannot_open" } });
  expect(readdirSync(home).sort()).toEqual(["evenly", "evenly.moved"]);
});
