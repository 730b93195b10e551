import { spawnSync } from "node:child_process";
import { existsSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { countFindings } from "@receipts/formats/ledger/verification.ts";
import { createServerDirectory } from "@receipts/postgres/temporary-server.ts";
import { expect, test } from "vitest";
import { findClientPrograms } from "../../scripts/servers/client-programs.ts";
import { createCluster, startServer } from "../../scripts/servers/postgres.ts";
import { verifyLedger } from "../audit/verify.ts";
import { migrationSources } from "../migrations/sources.ts";
import { migrate } from "../store/migrate.ts";
import { openPostgres } from "../store/postgres.ts";
import { eventsFile, expense, id, testIdsAndClock } from "../testing/event-fixtures.ts";
import { applyEventsFile } from "./apply.ts";
import { checkTransactionIds } from "./epochs.ts";
import { recordEvent } from "./record.ts";
import { relayRound } from "./relay.ts";

const programs = await findClientPrograms();
const pgUpgradePath = programs?.path("pg_upgrade");

test("the relay continues after pg_upgrade, although the cluster's identifier changed", async ({
  skip,
}) => {
  if (programs === undefined || pgUpgradePath === undefined || !existsSync(pgUpgradePath)) {
    return skip("no PostgreSQL here has pg_upgrade beside it");
  }
  const { installation, psql } = programs;
  const identifierQuery = "select system_identifier from pg_control_system()";
  const oldServer = await startServer(installation);
  const oldLedger = await openPostgres(oldServer.url());
  expect((await migrate(oldLedger, migrationSources)).ok).toBe(true);
  const events = eventsFile(expense({ event: id("e1"), expense: id("1"), minor: 900n }));
  await applyEventsFile(oldLedger, events, { live: testIdsAndClock("before") });
  await relayRound(oldLedger, { idsAndClock: testIdsAndClock("relayed") });
  await recordEvent(oldLedger, expense({ event: id("e2"), expense: id("2"), minor: 30n }));
  await oldLedger.close();
  const [oldIdentifier] = psql(oldServer.url(), identifierQuery).split("\n");
  await oldServer.halt();

  const newCluster = await createCluster(installation);
  const { path: socketDirectory, spawnOptions: options } = createServerDirectory("evenly-upgrade-");
  const bin = dirname(installation.postgres);
  const pathArgs = [
    "-b",
    bin,
    "-B",
    bin,
    "-d",
    join(oldServer.directory, "data"),
    "-D",
    newCluster.dataDirectory,
  ];
  const upgraded = spawnSync(
    pgUpgradePath,
    [...pathArgs, "-U", "postgres", "-s", socketDirectory, "--no-sync"],
    {
      ...options,
      encoding: "utf8",
    },
  );
  expect(upgraded.status, upgraded.stdout + upgraded.stderr).toBe(0);
  const newServer = await startServer(installation, { cluster: newCluster });
  for (const path of [oldServer.directory, socketDirectory])
    rmSync(path, { recursive: true, force: true });
  newCluster.remove();

  expect(psql(newServer.url(), identifierQuery).split("\n")[0]).not.toBe(oldIdentifier);
  const newLedger = await openPostgres(newServer.url());
  expect(await checkTransactionIds(newLedger)).toEqual({ ok: true, value: undefined });
  await recordEvent(newLedger, expense({ event: id("e3"), expense: id("3"), minor: 30n }));
  const round = await relayRound(newLedger, { idsAndClock: testIdsAndClock("after") });
  expect(round).toMatchObject({ read: 2, applied: 2 });
  expect(countFindings(await verifyLedger(newLedger))).toBe(0);
  await newLedger.close();
  await newServer.stop();
});
