import { spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createServerDirectory } from "@receipts/postgres/temporary-server.ts";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { createConnector } from "../../ledger/schedules/connect.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { findClientPrograms } from "../../scripts/servers/client-programs.ts";
import { findFreePort } from "../../scripts/servers/free-port.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import { createLazyConnection } from "../../solver/admission/postgres/connection.ts";
import { includesNightly } from "../support/nightly.ts";

// For each connection URL, each of this project's PostgreSQL clients must open the same session as psql does, or fail
// if psql fails. The clients share their connection code, so in CI they take turns, and psql confirms the
// expected outcomes only in the nightly run.

const programs = (await findClientPrograms()) ?? expect.fail("psql was not found");
const psqlVersion = Number(/\d+/.exec(programs.installation.name)?.[0]);
const password = randomBytes(12).toString("hex");
const port = await findFreePort();
const serverFiles = createServerDirectory("connection-urls-");

// An authority signs the server's certificate, because psql with OpenSSL 3.6 accepts a revoked root certificate.
const certificates = [
  ["authority"],
  ["localhost", "-CA", "authority.crt", "-CAkey", "authority.key"],
  ["certified"],
];
for (const [name, ...issuer] of certificates) {
  const request = `req -new -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -days 2 -nodes -subj /CN=${name} -addext subjectAltName=DNS:${name}`;
  const args = [...request.split(" "), ...issuer, "-out", `${name}.crt`, "-keyout", `${name}.key`];
  expect(spawnSync("openssl", args, serverFiles.spawnOptions).status).toBe(0);
}

const writeFile = (name: string, text: string | Buffer, mode = 0o600) =>
  writeFileSync(join(serverFiles.path, name), text, { mode });

writeFile(
  "hba.conf",
  `local all all trust
hostssl all certified 127.0.0.1/32 cert
host all cleartext 127.0.0.1/32 password
hostnossl all plain 127.0.0.1/32 scram-sha-256
host all app 127.0.0.1/32 scram-sha-256
`,
  0o644,
);
writeFile(
  "ca.conf",
  "[ca]\ndefault_ca=own\n[own]\ndatabase=index\ndefault_md=sha256\ndefault_crl_days=2\n",
  0o644,
);
const caCommand = "openssl ca -config ca.conf -cert authority.crt -keyfile authority.key";
const revokeScript = `touch index && ${caCommand} -gencrl -out empty.crl && ${caCommand} -revoke localhost.crt &&
  ${caCommand} -gencrl -out revoked.crl`;
expect(spawnSync("sh", ["-c", revokeScript], serverFiles.spawnOptions).status).toBe(0);
writeFile("services", "[staging]\ndbname=staging\n");
writeFile("pg_service.conf", "[system]\ndbname=staging\nuser=plain\n");
writeFile("passwords", `# comment\nother:*:*:*:wrong\r\nlocalhost:${port}:*:app:${password}\r\n`);
writeFile("open-passwords", `*:*:*:*:${password}\n`, 0o644);
mkdirSync(join(serverFiles.path, "home/.postgresql"), { recursive: true });
writeFile("home/.pg_service.conf", "[own]\ndbname=staging\n");
copyFileSync(
  join(serverFiles.path, "certified.crt"),
  join(serverFiles.path, "home/.postgresql/root.crt"),
);

const primary = await startServer(programs.installation, {
  settings: {
    cluster_name: "primary",
    listen_addresses: "127.0.0.1",
    port: String(port),
    hba_file: join(serverFiles.path, "hba.conf"),
    ssl: "on",
    ssl_cert_file: join(serverFiles.path, "localhost.crt"),
    ssl_key_file: join(serverFiles.path, "localhost.key"),
    ssl_ca_file: join(serverFiles.path, "certified.crt"),
    ssl_max_protocol_version: "TLSv1.2",
  },
});
const standby = await startServer(programs.installation, {
  settings: { cluster_name: "standby", port: String(port) },
});
const createDatabases = `create database app; create database staging; create database "a+b/c";`;
const createRoles = ["app", "cleartext", "plain", "certified"].map(
  (role) => `create role ${role} login password '${password}';`,
);
for (const server of [primary, standby]) {
  programs.psql(`${server.url()}&port=${port}`, createDatabases + createRoles.join(""));
}
await standby.halt();
writeFileSync(join(standby.directory, "data", "standby.signal"), "", { mode: 0o644 });
await standby.restart();

afterEach(() => void vi.unstubAllEnvs());
afterAll(async () => {
  await Promise.all([primary.stop(), standby.stop()]);
  serverFiles.remove();
});

const query = `select concat_ws(' ', current_setting('cluster_name'), current_database(), session_user,
  (select 'tls' from pg_stat_ssl where pid = pg_backend_pid() and ssl),
  nullif(current_setting('search_path'), '"$user", public')) as session`;

const clients: Readonly<Record<string, (url: string) => Promise<unknown>>> = {
  evenly: async (url) => {
    const database = await openPostgres(url);
    // Concurrent transactions make the pool open a second connection.
    const read = () => database.transaction("owner", (session) => session.query(query));
    const [, rows] = await Promise.all([read(), read()]).finally(database.close);
    return rows[0]?.["session"];
  },
  "evenly execute-schedules": async (url) => {
    const connection = await createConnector(url)();
    return connection.run(query).finally(connection.close);
  },
  yichus: async (url) => {
    const connection = createLazyConnection(url);
    const session = await connection.getSession();
    return (await session({ text: query }).finally(connection.disconnect))[0]?.[0]?.[0];
  },
};

type ConnectionCase = readonly [
  url: string,
  expected: string | RegExp,
  environment?: Readonly<Record<string, string>>,
];

const tcpUrl = "app:PASSWORD@localhost/app";

const cases: readonly ConnectionCase[] = [
  ["", "primary app app"],
  ["?dbname=staging", "primary staging app"],
  ["/app?dbname=postgres&dbname=staging", "primary staging app"],
  ["/staging?dbname=", "primary app app", { PGDATABASE: "postgres" }],
  ["/a+b%2Fc", "primary a+b/c app"],
  ["?dbname=a+b/c", "primary a+b/c app"],
  ["", "primary staging app", { PGDATABASE: "staging" }],
  ["app@/app?user=plain", "primary app plain"],
  ["?service=staging", "primary staging app", { PGSERVICEFILE: "FILES/services" }],
  ["", "primary staging app", { PGSERVICE: "own", HOME: "FILES/home", PGDATABASE: "app" }],
  ["/app?service=own", "primary app app", { HOME: "FILES/home" }],
  ["?service=system", "primary staging plain", { PGSYSCONFDIR: "FILES" }],
  ["?service=absent", /service in the URL: there is no/],
  ["?dbnam=staging", /dbnam in the URL/],
  ["?options=-c%20search_path%3Dshop", "primary app app shop"],
  ["", "primary app app shop", { PGOPTIONS: "-csearch_path=shop" }],
  ["?options=", "primary app app", { PGOPTIONS: "-csearch_path=shop" }],

  ["?host=FILES,STANDBY,PRIMARY", "standby app app"],
  ["?host=STANDBY,PRIMARY&port=1,PORT", "primary app app"],
  ["app:PASSWORD@%2Fabsent:1,localhost:PORT/app", "primary app app tls"],
  ["?host=FILES,FILES/home", /no listed host can be used/],
  ["app:wrong@/app?host=localhost,STANDBY", /password authentication failed/],
  ["?host=STANDBY,PRIMARY&target_session_attrs=read-write", "primary app app"],
  ["?host=STANDBY,PRIMARY", "primary app app", { PGTARGETSESSIONATTRS: "primary" }],
  ["?host=PRIMARY,STANDBY&target_session_attrs=read-only", "standby app app"],
  ["?host=PRIMARY,STANDBY&target_session_attrs=prefer-standby", "standby app app"],
  ["?target_session_attrs=prefer-standby", "primary app app"],
  ["?target_session_attrs=standby", /target_session_attrs is standby/],
  ["app:PASSWORD@/app?host=STANDBY", "primary app app tls", { PGHOSTADDR: "127.0.0.1" }],

  ["app@localhost/app?passfile=FILES/passwords", "primary app app tls"],
  ["app@localhost/app", "primary app app tls", { PGPASSFILE: "FILES/passwords" }],
  ["app@localhost/app", "primary app app tls", { PGPASSWORD: "PASSWORD" }],
  ["app@localhost/app?passfile=FILES/open-passwords", /chmod 600/],
  ["app@localhost/app", /requires a password/],

  [tcpUrl, "primary app app tls"],
  ["plain:PASSWORD@localhost/app", "primary app plain"],
  ["plain:PASSWORD@localhost/app", /no pg_hba.conf entry/, { PGREQUIRESSL: "1" }],
  ["?sslmode=require", "primary app app"],
  [`${tcpUrl}?sslmode=disable`, "primary app app"],
  [`${tcpUrl}?sslmode=allow`, "primary app app"],
  [`${tcpUrl}?sslmode=require`, "primary app app tls"],
  [`${tcpUrl}?sslmode=require`, /certificate/, { HOME: "FILES/home" }],
  [tcpUrl, /unable to verify the first certificate/, { PGSSLMODE: "verify-full" }],
  [
    `${tcpUrl}?sslmode=verify-full&sslrootcert=FILES/authority.crt&hostaddr=127.0.0.1`,
    "primary app app tls",
  ],
  [
    `${tcpUrl}?sslmode=verify-full&sslrootcert=FILES/authority.crt&host=other.invalid&hostaddr=127.0.0.1`,
    /altnames/,
  ],
  [
    `${tcpUrl}?sslmode=verify-ca&sslrootcert=FILES/authority.crt&host=127.0.0.1`,
    "primary app app tls",
  ],
  [
    `${tcpUrl}?sslmode=verify-ca&sslrootcert=FILES/authority.crt&sslcrl=FILES/empty.crl`,
    "primary app app tls",
  ],
  [
    `${tcpUrl}?sslmode=verify-ca&sslrootcert=FILES/authority.crt&sslcrl=FILES/revoked.crl`,
    /revoked/,
  ],
  [`${tcpUrl}?sslmode=require&ssl_min_protocol_version=TLSv1.3`, /protocol version/],
  [
    "certified@localhost/app",
    "primary app certified tls",
    { PGSSLCERT: "FILES/certified.crt", PGSSLKEY: "FILES/certified.key" },
  ],

  [`${tcpUrl}?sslmode=require&channel_binding=require`, "primary app app tls"],
  [`${tcpUrl}?sslmode=disable&channel_binding=require`, /channel_binding/],
  ["cleartext:PASSWORD@localhost/app?channel_binding=require", /channel_binding/],
  ["", /channel_binding/, { PGCHANNELBINDING: "require" }],
  [`${tcpUrl}?require_auth=scram-sha-256`, "primary app app tls"],
  [`${tcpUrl}?require_auth=none`, /method is scram-sha-256/],
  ["cleartext:PASSWORD@localhost/app?require_auth=password,md5", "primary app cleartext tls"],
  ["cleartext:PASSWORD@localhost/app?require_auth=!password", /method is password/],
  ["?require_auth=scram-sha-256", /method is none/],
];

const placeholders: Readonly<Record<string, string>> = {
  FILES: serverFiles.path,
  PRIMARY: primary.directory,
  STANDBY: standby.directory,
  PASSWORD: password,
  PORT: String(port),
};

const expand = (text: string) =>
  text.replace(/FILES|PRIMARY|STANDBY|PASSWORD|PORT/g, (name) => placeholders[name] ?? name);

test.for(cases)("postgres://%s gives the same session or error as in psql: %s", async (row) => {
  const [urlSuffix, expected, variables] = row;
  const url = `postgres://${expand(urlSuffix)}`;
  const environment = {
    HOME: "FILES",
    PGHOST: "PRIMARY",
    PGPORT: "PORT",
    PGUSER: "app",
    ...variables,
  };
  for (const name of Object.keys(process.env))
    if (name.startsWith("PG")) vi.stubEnv(name, undefined);
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, expand(value));

  if (includesNightly && (psqlVersion >= 16 || !url.includes("require_auth"))) {
    const { stdout, stderr } = spawnSync(programs.path("psql"), ["-XAtw", "-c", query, url], {
      encoding: "utf8",
    });
    expect(stdout.trim(), stderr).toBe(typeof expected === "string" ? expected : "");
  }
  const turns = Object.entries(clients);
  const turn = cases.indexOf(row) % turns.length;
  for (const [name, connect] of includesNightly ? turns : turns.slice(turn, turn + 1)) {
    const outcome = await connect(url).catch((error: Error) => `failed: ${error.message}`);
    expect(outcome, name).toEqual(
      typeof expected === "string" ? expected : expect.stringMatching(expected),
    );
    expect(outcome, name).not.toContain(password);
  }
});
