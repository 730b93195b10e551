import { spawnSync } from "node:child_process";
import { existsSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { findingCount } from "@receipts/formats/ledger/verification.ts";
import { createServerDirectory } from "@receipts/postgres/temporary-server.ts";
import { expect, test } from "vitest";
import { findClientPrograms } from "../../scripts/servers/client-programs.ts";
import { createCluster, startServer } from "../../scripts/servers/postgres.ts";
import { verifyLedger } from "../audit/verify.ts";
import { migrationSources } from "../migrations/sources.ts";
import { migrate } from "../store/migrate.ts";
import { openPostgres } from "../store/postgres.ts";
import { expense, id, story, testStamps } from "../testing/story.ts";
import { apply } from "./apply.ts";
import { checkIds } from "./outbox.ts";
import { record } from "./record.ts";
import { relayRound } from "./relay.ts";

const programs = await findClientPrograms();
const upgrade = programs?.path("pg_upgrade");

test("after pg_upgrade the relay goes on, although the cluster is another", async ({ skip }) => {
  if (programs === undefined || upgrade === undefined || !existsSync(upgrade)) {
    return skip("no PostgreSQL here has pg_upgrade beside it");
  }
  const { installation, psql } = programs;
  const identifier = "select system_identifier from pg_control_system()";
  const old = await startServer(installation);
  const before = await openPostgres(old.url());
  expect((await migrate(before, migrationSources)).ok).toBe(true);
  const told = story(expense({ event: id("e1"), expense: id("1"), minor: 900n }));
  await apply(before, told, { live: testStamps("before") });
  await relayRound(before, { stamps: testStamps("relayed") });
  await record(before, expense({ event: id("e2"), expense: id("2"), minor: 30n }));
  await before.close();
  const [was] = psql(old.url(), identifier).split("\n");
  await old.halt();

  const next = await createCluster(installation);
  const { path: folder, spawnOptions: options } = createServerDirectory("evenly-upgrade-");
  const bin = dirname(installation.postgres);
  const places = ["-b", bin, "-B", bin, "-d", join(old.directory, "data"), "-D", next.data];
  const upgraded = spawnSync(upgrade, [...places, "-U", "postgres", "-s", folder, "--no-sync"], {
    ...options,
    encoding: "utf8",
  });
  expect(upgraded.status, upgraded.stdout + upgraded.stderr).toBe(0);
  const young = await startServer(installation, { cluster: next });
  for (const each of [old.directory, folder]) rmSync(each, { recursive: true, force: true });
  next.remove();

  expect(psql(young.url(), identifier).split("\n")[0]).not.toBe(was);
  const after = await openPostgres(young.url());
  expect(await checkIds(after)).toEqual({ ok: true, value: undefined });
  await record(after, expense({ event: id("e3"), expense: id("3"), minor: 30n }));
  const round = await relayRound(after, { stamps: testStamps("after") });
  expect(round).toMatchObject({ read: 2, applied: 2 });
  expect(findingCount(await verifyLedger(after))).toBe(0);
  await after.close();
  await young.stop();
});
