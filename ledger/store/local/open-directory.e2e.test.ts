import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import * as evenly from "../../index.ts";
import {
  createGroup,
  expectIntact,
  run,
  useLocalLedgers,
} from "../../testing/local-ledgers.testing.ts";
import { essentialEntries, readVersion } from "./layout.ts";
import { openPgliteDirectory } from "./open-directory.ts";

const current = await useLocalLedgers();
const { original, newDirectory, copyLedger } = current;

/** Digests the names and contents of a directory's entries, except the lock file. */
function digestDirectory(directory: string): string {
  const hash = createHash("sha256");
  for (const entry of readdirSync(directory, { recursive: true, withFileTypes: true })) {
    if (entry.name === "evenly.lock") continue;
    const path = join(entry.parentPath, entry.name);
    hash.update(path).update(entry.isFile() ? readFileSync(path) : "");
  }
  return hash.digest("hex");
}

/** Returns Node's arguments for a script that has `fs`, `evenly` and `folder`. */
function toNodeArguments(folder: string, script: string): readonly string[] {
  const header = `import fs from "node:fs"; import * as evenly from "./ledger/index.ts"; const folder = process.argv[1];`;
  const flags = [
    "--liftoff-only",
    "--import=./tests/support/with-empty-cluster.ts",
    "--input-type=module",
  ];
  return [...flags, "--eval", header + script, folder];
}

/** Starts to create a ledger, and kills the process after a number of calls of a file system function. */
function interruptCreation(name: string, count: number): string {
  const directory = newDirectory();
  const script = `
    const call = fs.${name};
    let count = 0;
    fs.${name} = (...args) => {
      call(...args);
      if (String(args[0]).startsWith(folder) && ++count === ${count}) process.kill(process.pid, "SIGKILL");
    };
    (await import("node:module")).syncBuiltinESMExports();
    await evenly.migrate({ folder });`;
  expect(spawnSync(process.execPath, toNodeArguments(directory, script)).signal).toBe("SIGKILL");
  return directory;
}

test.each(essentialEntries)("a ledger without %s is refused and left unchanged", async (name) => {
  const directory = copyLedger();
  rmSync(join(directory, name), { recursive: true });
  const before = digestDirectory(directory);
  for (const line of ["migrate", createGroup, "relay", "rebuild-balances", "balances"]) {
    expect(await run(line, directory)).toMatchObject({
      status: 2,
      err: expect.stringContaining(`lacks ${name}. Restore`),
    });
  }
  expect(digestDirectory(directory)).toBe(before);
});

test("a ledger is not created over a file that has the name of one of its entries", async () => {
  const names = readdirSync(original).filter((name) => name !== "evenly.lock");
  expect(names).toContain("PG_VERSION");
  for (const name of names) {
    const directory = newDirectory();
    writeFileSync(join(directory, name), "mine");
    const before = digestDirectory(directory);
    expect((await run("migrate", directory)).status, name).toBe(2);
    expect(digestDirectory(directory), name).toBe(before);
  }
});

test("a ledger is created beside unrelated files", async () => {
  const directory = newDirectory();
  mkdirSync(join(directory, "lost+found"));
  writeFileSync(join(directory, "notes.txt"), "mine");
  expect((await run(createGroup, directory)).status).toBe(0);
  expect(readFileSync(join(directory, "notes.txt"), "utf8")).toBe("mine");
});

test.each([
  ["writeFileSync", 100],
  ["renameSync", 1],
  ["renameSync", 20],
])(
  "a creation that was killed in %s number %i is finished by the next one",
  async (name, count) => {
    const directory = interruptCreation(name, count);
    expect((await run("balances", directory)).err).toContain("no ledger found");
    expect(await run(createGroup, directory)).toMatchObject({ status: 0, err: "" });
    expect(readdirSync(directory)).toEqual(readdirSync(original));
  },
);

test("a backup that is restored over an unfinished creation is kept", async () => {
  const directory = copyLedger(interruptCreation("renameSync", 1));
  expect((await run("migrate", directory)).status).toBe(0);
  await expectIntact(directory);
});

test("a ledger is created and opened through a symbolic link to its directory", async () => {
  const directory = newDirectory();
  const link = `${directory}-link`;
  symlinkSync(directory, link);
  expect(await run(createGroup, link)).toMatchObject({ status: 0, err: "" });
  expect(await run("add Tea 9 EUR --paid Ann --yes", `${link}/`)).toMatchObject({ status: 0 });
  await expectIntact(directory);
});

describe.each([
  ["19", current],
  ["18", await useLocalLedgers("18")],
])("a directory of PostgreSQL %s", (version, { optionalEntries, copyLedger }) => {
  test("keeps its version, and is locked while it is open", async () => {
    const folder = copyLedger();
    const ledger = evenly.orThrow(await evenly.open({ folder }));
    const second = await run("balances", folder).finally(ledger.close);
    expect(second).toMatchObject({
      status: 2,
      err: expect.stringContaining("is in use by process"),
    });
    expect((await run("migrate", folder)).status).toBe(0);
    await expectIntact(folder);
    expect(readVersion(folder)).toBe(version);
  });

  test("is opened without loading another engine", () => {
    const script = `
    const packages = new Set();
    (await import("node:module")).registerHooks({
      load: (url, context, next) => (packages.add(/pglite-\\d+/.exec(url)?.[0]), next(url, context)),
    });
    await evenly.orThrow(await evenly.open({ folder })).close();
    console.log([...packages].join(""));`;
    const output = execFileSync(process.execPath, toNodeArguments(copyLedger(), script));
    expect(String(output).trim()).toBe(version === "18" ? "pglite-18" : "");
  });

  test("moves to PostgreSQL 19 through a backup", async () => {
    const [file, target] = [join(newDirectory(), "backup"), newDirectory()];
    expect((await run(`backup ${file}`, copyLedger())).status).toBe(0);
    expect((await run(`restore ${file}`, target)).status).toBe(0);
    await expectIntact(target);
    expect(readVersion(target)).toBe("19");
  });

  // `open-directory.nightly.test.ts` removes the other entries one at a time.
  test("a ledger that has only its essential entries opens whole", async () => {
    const directory = copyLedger();
    expect(optionalEntries).toContain("pg_logical");
    for (const name of optionalEntries) rmSync(join(directory, name), { recursive: true });
    expect((await run("migrate", directory)).status).toBe(0);
    await expectIntact(directory);
  });

  test("a copy without empty directories opens, and accepts writes", async () => {
    const directory = copyLedger();
    execFileSync("find", [directory, "-type", "d", "-empty", "-delete"]);
    expect((await run("group add Flat Cy --yes", directory)).status).toBe(0);
    await expectIntact(directory);
  });

  test("a commit flushes the log before it returns, and closing flushes the tables", () => {
    const trace = join(newDirectory(), "trace");
    const script = `
    const ledger = evenly.orThrow(await evenly.open({ folder }));
    fs.mkdirSync(folder + "/boundary-1");
    const tea = { title: "Tea", amount: "9 EUR", paid: "Ann" };
    evenly.orThrow(await evenly.add(ledger, tea, { at: "2026-10-03T09:00:00.000Z", seed: "tea" }));
    fs.mkdirSync(folder + "/boundary-2");
    await ledger.close();`;
    const node = [process.execPath, ...toNodeArguments(copyLedger(), script)];
    execFileSync("strace", ["-y", "-o", trace, "-e", "trace=fsync,/^mkdir", ...node]);
    const [, duringCall, duringClose] = readFileSync(trace, "utf8").split("boundary-");
    expect(duringCall).toMatch(/fsync\(.*\/pg_wal\//);
    expect(duringClose).toMatch(/fsync\(.*\/base\/.*fsync\(.*\/pg_control/s);
  });

  test.each([
    ["fsyncSync", "EIO"],
    ["writeSync", "ENOSPC"],
  ])(
    "a commit whose %s fails with %s returns a problem, and a retry after reopening records it once",
    (name, code) => {
      const script = `
    const { syncBuiltinESMExports } = await import("node:module");
    const replace = (call) => { fs.${name} = call; syncBuiltinESMExports(); };
    const soap = { title: "Soap", amount: "9 EUR", paid: "Ann" };
    const add = (on) => evenly.add(on, soap, { at: "2026-10-03T09:00:00.000Z", seed: "soap" });
    const ledger = evenly.orThrow(await evenly.open({ folder }));
    const working = fs.${name};
    replace((descriptor, ...args) => {
      if (!fs.readlinkSync("/proc/self/fd/" + descriptor).includes("/pg_wal/")) return working(descriptor, ...args);
      throw Object.assign(new Error(), { code: "${code}" });
    });
    const failed = await add(ledger);
    replace(working);
    const later = await add(ledger);
    await ledger.close();
    const reopened = evenly.orThrow(await evenly.open({ folder }));
    evenly.orThrow(await add(reopened));
    const { journals, findings } = evenly.orThrow(await evenly.verify(reopened));
    await reopened.close();
    console.log(JSON.stringify([failed.problem?.code, later.problem?.code, journals, findings]));`;
      const output = execFileSync(process.execPath, toNodeArguments(copyLedger(), script), {
        encoding: "utf8",
      });
      expect(JSON.parse(output)).toEqual(["database", "database", 2, []]);
    },
  );

  test("one transaction can lock 14,000 groups, as in a cluster from initdb", async () => {
    const database = await openPgliteDirectory(copyLedger());
    const written = database.transaction("owner", (session) =>
      session.script("select lock_group(gen_random_uuid()) from generate_series(1, 14000)"),
    );
    await expect(written.finally(database.close)).resolves.toBeUndefined();
  });
});
