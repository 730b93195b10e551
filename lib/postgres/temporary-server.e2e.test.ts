import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmdirSync, statSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import pg from "pg";
import { afterAll, expect, test } from "vitest";
import { findInstallation } from "./installations.ts";
import { createServerDirectory, launchEmptyServer, launchServer } from "./temporary-server.ts";

const installation = findInstallation() ?? expect.fail("PostgreSQL was not found");
// A socket in this directory would have too long a path, so the server starts only if it is placed elsewhere.
const longParent = mkdtempSync(join(tmpdir(), "long-".repeat(20)));
const directory = createServerDirectory("private-server-", longParent);
afterAll(() => rmdirSync(longParent));

const portFinder = createServer().listen(0, "127.0.0.1");
await once(portFinder, "listening");
const { port } = portFinder.address() as AddressInfo;
await once(portFinder.close(), "close");

const server = await launchEmptyServer(installation, directory, {
  listen_addresses: "127.0.0.1",
  port: String(port),
});
afterAll(() => server.stop("SIGINT").then(directory.remove));

test("only the current user and the server's user can access the server's directory", () => {
  const { mode, uid } = statSync(directory.path);
  expect(uid).toBe(process.getuid?.());
  expect(mode & 0o777).toBe(uid === 0 ? 0o770 : 0o700);
  if (uid !== 0) return;

  const psql = join(dirname(installation.postgres), "psql");
  const args = [
    "-XAt",
    "-h",
    directory.path,
    "-p",
    String(port),
    "-U",
    "postgres",
    "-c",
    "select 1",
  ];
  const connectAs = (user: object) =>
    spawnSync(psql, args, { ...user, cwd: "/", env: {}, encoding: "utf8" });
  expect(connectAs({}).stdout).toBe("1\n");
  const nobody = { uid: directory.spawnOptions.uid, gid: 65_534 };
  for (const user of [{ uid: 1, gid: 1 }, { uid: 1, gid: 0 }, nobody]) {
    expect(connectAs(user).stderr).toContain("Permission denied");
  }
});

test("a server that listens on a TCP port rejects connections to it", async () => {
  const client = new pg.Client({ host: "127.0.0.1", port, user: "postgres", ssl: false });
  await expect(client.connect()).rejects.toThrow("pg_hba.conf rejects connection");
});

test("launching a server that cannot start rejects with the server's log", async () => {
  await expect(launchServer(installation, directory, {})).rejects.toThrow(
    /lock file .* already exists/,
  );
});
