import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import pg from "pg";
import { afterAll, expect, test } from "vitest";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { migrationSources } from "../migrations/sources.ts";
import { migrate } from "../store/migrate.ts";
import { openPostgres } from "../store/postgres.ts";

// Runs the crontab line from the manual the way cron would.

const [, cronPath = "/usr/bin:/bin", cronLine = ""] =
  /^(?:PATH=(.*)\n)?(15 3 \* \* \* .*)$/m.exec(readFileSync("docs/evenly/server.md", "utf8")) ?? [];

const [installation] = await listInstallations();
if (installation === undefined) throw new Error("this machine has no PostgreSQL");
const server = await startServer(installation);
const directory = mkdtempSync(join(tmpdir(), "evenly-nightly-"));
afterAll(async () => {
  await server.stop();
  rmSync(directory, { recursive: true, force: true });
});

const writeExecutable = (name: string, script: string) =>
  writeFileSync(join(directory, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

async function runSql(database: string, statement: string): Promise<void> {
  const client = new pg.Client(server.url("postgres", database));
  await client.connect();
  await client.query(statement);
  await client.end();
}

/** Runs the crontab line. Returns its exit code, its output and the mail that it sent, if any. */
function runCronJob() {
  rmSync(join(directory, "sent"), { force: true });
  const { status, stdout, stderr } = spawnSync(
    "/bin/sh",
    ["-c", cronLine.replace(/^(\S+\s+){5}/, "")],
    {
      cwd: directory,
      encoding: "utf8",
      env: {
        PATH: cronPath
          .replace("/srv/books/node_modules/.bin", directory)
          .replace("/usr/local/bin", dirname(process.execPath)),
        PGHOST: server.directory,
        PGUSER: "postgres",
        NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"],
      },
    },
  );
  const mailPath = join(directory, "sent");
  return {
    status,
    output: stdout + stderr,
    mail: existsSync(mailPath) ? readFileSync(mailPath, "utf8") : "",
  };
}

test("the documented nightly cron job mails verification problems and errors, and is silent for an intact ledger", async () => {
  // cron treats % as the end of the command.
  expect(cronLine).not.toContain("%");
  symlinkSync(resolve("ledger/evenly.mjs"), join(directory, "evenly"));
  writeExecutable("mail", '{ echo "$@"; cat; } > "$(dirname "$0")/sent"');

  await runSql("postgres", "create database ledger");
  expect(runCronJob().mail).toMatch(/^-s evenly: status 2 ops@\S+\nevenly: no ledger found: /);

  const ledger = await openPostgres(server.url("postgres", "ledger"));
  expect((await migrate(ledger, migrationSources)).ok).toBe(true);
  await ledger.close();
  expect(runCronJob()).toEqual({ status: 0, output: "", mail: "" });

  await runSql("ledger", "alter table journals disable trigger journals_append_only");
  expect(runCronJob().mail).toMatch(
    /^-s evenly: status 1 ops@\S+\nscanned 0 journals[\s\S]*journals_append/,
  );

  await server.kill();
  expect(runCronJob().mail).toMatch(
    /^-s evenly: status 2 ops@\S+\nevenly: cannot reach the database: /,
  );
});
