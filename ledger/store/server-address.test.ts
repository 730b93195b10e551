import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { addressesFor } from "@receipts/postgres/server-address.ts";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { freePort } from "../../scripts/free-port.ts";
import type { Server } from "../../scripts/servers/postgres.ts";
import { installations, ownFolder, startServer } from "../../scripts/servers/postgres.ts";
import { openPostgres } from "./postgres.ts";

const debian = "/var/run/postgresql/.s.PGSQL.5432";
const prefer = "sslmode=prefer&uselibpqcompat=true";

test.each([
  ["postgres:///ledger", {}, [debian], ["?user=me&host=%2Fvar%2Frun%2Fpostgresql"]],
  [
    "postgres:///ledger",
    { LOGNAME: "cron" },
    [debian],
    ["?user=cron&host=%2Fvar%2Frun%2Fpostgresql"],
  ],
  ["postgres:///ledger", { USER: "ann", PGPORT: "5433" }, ["/tmp/.s.PGSQL.5433"], ["?host=%2Ftmp"]],
  ["postgres:///ledger", { USER: "ann", PGHOST: "/srv" }, [debian], [""]],
  ["postgres:///ledger", { USER: "ann" }, [], [`?${prefer}`, "?sslmode=disable"]],
  ["postgres://ann@db/ledger", {}, [debian], [`?${prefer}`, "?sslmode=disable"]],
  ["postgres://ann@db/ledger", { PGSSLMODE: "disable" }, [], [""]],
  ["postgres://ann@%2Fsrv/ledger", {}, [], [""]],
  ["postgres://ann@/ledger?host=/srv", {}, [], [""]],
  ["postgres://ann@db/ledger?ssl=true", {}, [], [""]],
  ["socket:/srv?db=ledger", {}, [], [""]],
])("%s with %j and %j", (url, environment, files, added) => {
  const exists = (path: string) => files.some((file) => file === path);
  const surroundings = { environment, exists, home: "/home/me", user: () => "me" };
  expect(addressesFor(url, surroundings)).toEqual(added.map((words) => `${url}${words}`));
});

test("a root certificate at its usual place is what a required certificate is held to", () => {
  const exists = (path: string) => path === "/home/me/.postgresql/root.crt";
  const surroundings = { environment: {}, exists, home: "/home/me", user: () => "me" };
  expect(addressesFor("postgres://ann@db/ledger?sslmode=require", surroundings)).toEqual([
    "postgres://ann@db/ledger?sslrootcert=%2Fhome%2Fme%2F.postgresql%2Froot.crt&sslmode=require&uselibpqcompat=true",
  ]);
});

const [installation] = (await installations()).slice(-1);
const hasOpenssl = spawnSync("openssl", ["version"]).status === 0;

describe.skipIf(installation === undefined || !hasOpenssl)(
  "a server with a certificate of its own",
  () => {
    let server: Server;
    let port = 0;
    let certificate = "";
    beforeAll(async () => {
      if (installation === undefined) return;
      const { folder, options } = ownFolder();
      certificate = join(folder, "server.crt");
      const key = join(folder, "server.key");
      const made =
        "req -new -x509 -days 30 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost";
      const { status, stderr } = spawnSync(
        "openssl",
        [...made.split(" "), "-out", certificate, "-keyout", key],
        { ...options, encoding: "utf8" },
      );
      expect(status, stderr).toBe(0);
      port = await freePort();
      server = await startServer(installation, {
        settings: {
          listen_addresses: "127.0.0.1",
          port: String(port),
          ssl: "on",
          ssl_cert_file: certificate,
          ssl_key_file: key,
        },
      });
    });
    afterAll(() => server?.stop());

    test.each([
      ["", "true"],
      ["?sslmode=prefer", "true"],
      ["?sslmode=require", "true"],
      ["?sslmode=disable", "false"],
      ["?sslmode=verify-full", expect.stringContaining("self-signed certificate")],
      ["?sslmode=verify-full&sslrootcert=CERTIFICATE", "true"],
    ])("%s: %s", async (query, expected) => {
      const url = `postgres://postgres@localhost:${port}/postgres${query.replace("CERTIFICATE", certificate)}`;
      expect(await usesTls(url)).toEqual(expected);
    });
  },
);

/** Whether the server sees a connection with TLS, or why there is none. */
async function usesTls(url: string): Promise<string> {
  try {
    const database = await openPostgres(url);
    const rows = await database.transaction("owner", (session) =>
      session.query("select ssl from pg_stat_ssl where pid = pg_backend_pid()"),
    );
    await database.close();
    return String(rows[0]?.["ssl"]);
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
