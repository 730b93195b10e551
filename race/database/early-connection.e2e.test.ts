import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findInstallation } from "@receipts/postgres/installations.ts";
import { expect, onTestFinished, test } from "vitest";
import { connect } from "./session.ts";
import { startServer } from "./start-server.ts";

test("startServer succeeds even if the server logs a rejected connection during start-up", async () => {
  const installation = findInstallation() ?? expect.fail("PostgreSQL was not found");
  const directory = mkdtempSync(join(tmpdir(), "race-start-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  chmodSync(directory, 0o755);
  // The server logs this line for a client that connects too early.
  const logRejectionCommand = "echo 'FATAL:  the database system is starting up' >&2";
  const postgres = join(directory, "postgres");
  const script = `#!/bin/sh\n${logRejectionCommand}\nexec '${installation.postgres}' "$@"\n`;
  writeFileSync(postgres, script, { mode: 0o755 });
  const server = await startServer({ ...installation, postgres });
  onTestFinished(server.stop);
  const client = await connect({ host: server.directory, database: "postgres" });
  const { rowCount } = await client.query("select 1");
  await client.end();
  expect(rowCount).toBe(1);
});
