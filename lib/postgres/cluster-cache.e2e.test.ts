import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pg from "pg";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { restoreCluster, saveCluster } from "./cluster-cache.ts";
import { findInstallation } from "./installations.ts";
import {
  createServerDirectory,
  findFastTemporaryDirectory,
  launchEmptyServer,
} from "./temporary-server.ts";

const installation = findInstallation() ?? expect.fail("PostgreSQL was not found");
const key = { name: "sample.cluster", inputs: "first" };
const isRoot = process.getuid?.() === 0;

let home: string;
const inHome = (...names: readonly string[]) => join(home, ...names);
const inCache = (...names: readonly string[]) => inHome(".cache", "yichus", ...names);

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "cluster-cache-"));
  vi.stubEnv("HOME", home);
  vi.stubEnv("XDG_CACHE_HOME", undefined);
  mkdirSync(inHome("source", "base", "empty"), { recursive: true });
  for (const [name, text] of Object.entries({ a: "same\n", "base/b": "other", "base/c": "same\n" }))
    writeFileSync(inHome("source", name), text);
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

test("a saved cluster is private, and is restored with every file and directory", () => {
  saveCluster(key, inHome("source"));
  expect(readdirSync(inCache())).toEqual([key.name]);
  expect([inCache(), inCache(key.name)].map((path) => statSync(path).mode & 0o777)).toEqual([
    0o700, 0o600,
  ]);
  restoreCluster(key, inHome("copy"), {});
  const texts = ["a", "base/b", "base/c"].map((name) => readFileSync(inHome("copy", name), "utf8"));
  expect(texts).toEqual(["same\n", "other", "same\n"]);
  expect(readdirSync(inHome("copy", "base", "empty"))).toEqual([]);
});

test.for<readonly [string, () => string, string]>([
  ["an absolute", () => inHome("elsewhere"), "elsewhere"],
  ["a relative", () => "elsewhere", ".cache"],
])("%s XDG_CACHE_HOME is read as the XDG specification says", ([, getValue, base]) => {
  vi.stubEnv("XDG_CACHE_HOME", getValue());
  saveCluster(key, inHome("source"));
  expect(readdirSync(inHome(base, "yichus"))).toEqual([key.name]);
});

function replaceWithLink(path: string): void {
  renameSync(path, inHome("moved"));
  symlinkSync(inHome("moved"), path);
}

function changeLastByte(path: string): void {
  writeFileSync(path, Buffer.concat([readFileSync(path).subarray(0, -1), Buffer.from("!")]));
}

type Change = readonly [string, () => void, string];

/** Only root can give a file away. */
const changesOfOwner: readonly Change[] = [
  ["the file has another owner", () => chownSync(inCache(key.name), 1, 1), "not private"],
  ["the directory has another owner", () => chownSync(inCache(), 1, 1), "not private"],
];

test.for<Change>([
  ["the file is empty", () => truncateSync(inCache(key.name)), "damaged"],
  ["a byte has changed", () => changeLastByte(inCache(key.name)), "damaged"],
  ["it has other inputs", () => saveCluster({ ...key, inputs: "" }, inHome("source")), "outdated"],
  ["the group can write the file", () => chmodSync(inCache(key.name), 0o620), "not private"],
  ["others can write the directory", () => chmodSync(inCache(), 0o703), "not private"],
  ["the file is a link", () => replaceWithLink(inCache(key.name)), "ELOOP"],
  ["the directory is a link", () => replaceWithLink(inCache()), "not private"],
  ...(isRoot ? changesOfOwner : []),
])("a cluster is not restored if %s", ([, change, message]) => {
  saveCluster(key, inHome("source"));
  change();
  expect(() => restoreCluster(key, inHome("copy"), {})).toThrow(message);
  expect(existsSync(inHome("copy"))).toBe(false);
});

if (isRoot) {
  test("root creates no cache in the home directory of another user", () => {
    chownSync(home, 1, 1);
    expect(() => saveCluster(key, inHome("source"))).toThrow("has another owner");
    expect(existsSync(inHome(".cache"))).toBe(false);
  });
}

/** Starts a server, creates a table that must not exist yet, and returns the identifier that initdb chose. */
async function useNewServer(programs = installation): Promise<string> {
  const directory = createServerDirectory("cluster-cache-", findFastTemporaryDirectory());
  const server = await launchEmptyServer(programs, directory, {});
  const client = new pg.Client({ host: directory.path, user: "postgres" });
  try {
    await client.connect();
    await client.query("create table used ()");
    const { rows } = await client.query("select system_identifier from pg_control_system()");
    return rows[0].system_identifier;
  } finally {
    await client.end();
    await server.stop("SIGINT").then(directory.remove);
  }
}

test("servers that start at once fill the cache, and later servers start empty without initdb", async () => {
  const identifiers = await Promise.all([useNewServer(), useNewServer()]);
  expect(readdirSync(inCache())).toEqual([expect.stringMatching(/^postgresql-\d.*\.cluster$/)]);
  expect(identifiers).toContain(await useNewServer());
});

test("a server starts if the cache cannot be created", async () => {
  writeFileSync(inHome(".cache"), "");
  expect(await useNewServer()).toMatch(/^\d+$/);
});

test("a cached cluster on which the server cannot start is replaced", async () => {
  chmodSync(home, 0o755);
  const initdb = inHome("initdb");
  // The first cluster has an invalid setting.
  const script = `#!/bin/sh
[ -e '${inHome("fixed")}' ] && exec '${installation.initdb}' "$@"
mkdir -m 700 "$2" && echo invalid > "$2/postgresql.conf"`;
  writeFileSync(initdb, script, { mode: 0o755 });
  await expect(useNewServer({ ...installation, initdb })).rejects.toThrow("postgresql.conf");
  expect(readdirSync(inCache())).toHaveLength(1);
  writeFileSync(inHome("fixed"), "");
  const identifier = await useNewServer({ ...installation, initdb });
  expect(await useNewServer({ ...installation, initdb })).toBe(identifier);
});
