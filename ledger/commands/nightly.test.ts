import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import pg from "pg";
import { afterAll, expect, test } from "vitest";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { migrationSources } from "../migrations/sources.ts";
import { migrate } from "../store/migrate.ts";
import { openPostgres } from "../store/postgres.ts";

// The line for a crontab, as the manual has it, run as cron runs it.

const [line = ""] =
  /^15 3 \* \* \* .*$/m.exec(readFileSync("docs/evenly/verification.md", "utf8")) ?? [];

const [installation] = await listInstallations();
if (installation === undefined) throw new Error("this machine has no PostgreSQL");
const server = await startServer(installation);
const folder = mkdtempSync(join(tmpdir(), "evenly-nightly-"));
afterAll(async () => {
  await server.stop();
  rmSync(folder, { recursive: true, force: true });
});

const program = (name: string, script: string) =>
  writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

async function sql(database: string, statement: string): Promise<void> {
  const client = new pg.Client(server.url("postgres", database));
  await client.connect();
  await client.query(statement);
  await client.end();
}

/** What cron would see, and the mail that was sent, if any. */
function night() {
  rmSync(join(folder, "sent"), { force: true });
  const { status, stdout, stderr } = spawnSync(
    "/bin/sh",
    ["-c", line.replace(/^(\S+\s+){5}/, "")],
    {
      cwd: folder,
      encoding: "utf8",
      env: { PATH: `${folder}:/usr/bin:/bin`, PGHOST: server.directory, PGUSER: "postgres" },
    },
  );
  const sent = join(folder, "sent");
  return {
    status,
    said: stdout + stderr,
    mail: existsSync(sent) ? readFileSync(sent, "utf8") : "",
  };
}

test("the nightly line mails what was found or why nothing was, and is silent when all is clean", async () => {
  // To cron this character ends the line.
  expect(line).not.toContain("%");
  program("evenly", `exec "${process.execPath}" "${resolve("ledger/evenly.mjs")}" "$@"`);
  program("mail", '{ echo "$@"; cat; } > "$(dirname "$0")/sent"');

  await sql("postgres", "create database ledger");
  expect(night().mail).toMatch(/^-s evenly: status 2 ops@\S+\nevenly: no ledger found: /);

  const ledger = await openPostgres(server.url("postgres", "ledger"));
  expect((await migrate(ledger, migrationSources)).ok).toBe(true);
  await ledger.close();
  expect(night()).toEqual({ status: 0, said: "", mail: "" });

  await sql("ledger", "alter table journals disable trigger journals_append_only");
  expect(night().mail).toMatch(
    /^-s evenly: status 1 ops@\S+\nscanned 0 journals[\s\S]*journals_append/,
  );

  await server.kill();
  expect(night().mail).toMatch(/^-s evenly: status 2 ops@\S+\nevenly: cannot reach the database: /);
});
