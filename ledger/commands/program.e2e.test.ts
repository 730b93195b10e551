import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { encodeEvents } from "@receipts/formats/ledger/events.ts";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { getEmptyClusterTar } from "../../scripts/programs/empty-cluster.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { includesNightly } from "../../tests/support/nightly.ts";
import { openPostgres } from "../store/postgres.ts";
import { runEvenly, runEvenlyWith } from "../testing/evenly.ts";
import {
  deletion,
  eventsFile,
  expense,
  id,
  testIdsAndClock,
  writeOff,
} from "../testing/event-fixtures.ts";
import { useSharedLedgers } from "../testing/shared-ledgers.testing.ts";
import type { LedgerServices } from "./context.ts";

const main = join(dirname(fileURLToPath(import.meta.url)), "../evenly.mjs");

const ledgers = useSharedLedgers();

const files: Record<string, string> = {
  "events.json": encodeEvents(
    eventsFile(
      expense({ event: id("e1"), expense: id("1"), minor: 900n }),
      expense({ event: id("e2"), expense: id("1"), minor: 1000n, version: 2 }),
      writeOff(id("61"), { event: id("e3"), minor: 33n }),
      expense({ event: id("e4"), expense: id("4"), minor: 7n }),
      deletion(id("e5"), id("4"), 1),
    ),
  ),
  "short.json": encodeEvents(
    eventsFile(expense({ event: id("e1"), expense: id("1"), minor: 900n })),
  ),
  "refused.json": encodeEvents(eventsFile(deletion(id("e1"), id("1"), 1))),
  "broken.json": '{"schema": "evenly.events/1",\n "groups": [}',
  "script.json": JSON.stringify({
    schema: "evenly.script/1",
    groups: eventsFile().groups,
    events: [],
    steps: [
      {
        title: "history",
        role: "app",
        sql: ["select 1", "delete from journals"],
        expect: "refused",
      },
      { title: "counting", query: "select count(*) as journals from journals", expect: "done" },
    ],
  }),
  "hopeful.json": JSON.stringify({
    schema: "evenly.script/1",
    groups: [],
    events: [],
    steps: [{ title: "history", role: "owner", sql: ["truncate outbox"], expect: "done" }],
  }),
  "drift.sql": "update balances set amount_minor = amount_minor + 1 where amount_minor > 0",
  "typo.sql": "update balance set amount_minor = 0",
};

/** Runs a command on in-memory files. Returns its output, the files that it wrote, and how many ledgers it opened. */
async function evenly(...args: readonly string[]) {
  let openCount = 0;
  const services: LedgerServices = {
    open: () => {
      openCount += 1;
      return ledgers.fresh();
    },
    pause: async () => false,
    idsAndClock: testIdsAndClock("commands"),
    fileCommands: [],
  };
  const inputFiles = Object.entries(files).map(([name, text]) => ({ name, text }));
  const result = await runEvenlyWith({ ...services, files: inputFiles }, args);
  return { ...result, openCount };
}

describe("verify-ledger", () => {
  test("exits with 0 for a clean ledger, and writes the same JSON that it prints", async () => {
    const result = await evenly(
      "verify-ledger",
      "--events",
      "events.json",
      "--format",
      "json",
      "--result",
      "v.json",
    );
    expect(result.status).toBe(0);
    expect(result.written.get("v.json")).toBe(result.out);
    expect(JSON.parse(result.out)).toMatchObject({
      schema: "evenly.verification/1",
      scanned: { journals: 6, postings: 22, balances: 3 },
    });
  });

  test("exits with 1 for a corrupted ledger, and still writes the result file", async () => {
    const result = await evenly(
      "verify-ledger",
      "--events",
      "events.json",
      "--tamper",
      "drift.sql",
      "--result",
      "v.json",
    );
    expect(result.status).toBe(1);
    expect(result.out).toContain("off by 0.01 EUR");
    expect(result.written.get("v.json")).toContain('"projected": "634"');
  });
});

test("rebuild-balances repairs a tampered ledger, so that its snapshot equals that of an untouched ledger", async () => {
  const clean = await evenly("verify-ledger", "--events", "events.json", "--book", "book.json");
  const rebuilt = await evenly(
    "rebuild-balances",
    "--events",
    "events.json",
    "--tamper",
    "drift.sql",
    "--book",
    "book.json",
    "--result",
    "r.json",
  );
  expect(rebuilt.status).toBe(0);
  expect(rebuilt.out).toContain("Ann in Test group: 6.34 EUR became 6.33 EUR");
  expect(rebuilt.written.get("book.json")).toBe(clean.written.get("book.json"));
  expect(rebuilt.written.get("r.json")).toContain('"before": "634"');
});

test("apply reports the outcome of each event, and exits with 1 if one is rejected", async () => {
  const accepted = await evenly("apply", "events.json");
  expect(accepted).toMatchObject({ status: 0, err: expect.stringContaining("in memory") });
  expect(accepted.out).toContain("5 applied, 0 parked, 0 refused");
  const rejected = await evenly("apply", "refused.json", "--format", "json");
  expect(rejected.status).toBe(1);
  expect(JSON.parse(rejected.out).events).toMatchObject([
    { outcome: "refused", journals: [], problem: { code: "version_conflict" } },
  ]);
});

test("verify-ledger --anchor accepts a ledger that matches the saved hash chain heads, and reports a truncated ledger", async () => {
  const saved = await evenly("heads", "--events", "events.json", "--result", "heads.json");
  expect(saved.status).toBe(0);
  expect(saved.out).toMatch(/^01990000-\S+ 6 [0-9a-f]{64}\n$/);
  files["heads.json"] = saved.written.get("heads.json") ?? "";
  const anchor = ["--anchor", "heads.json"];
  const intact = await evenly("verify-ledger", "--events", "events.json", ...anchor);
  const shorter = await evenly("verify-ledger", "--events", "short.json", ...anchor);
  expect([intact.status, intact.out]).toEqual([0, expect.stringContaining("\nclean\n")]);
  expect(shorter.status).toBe(1);
  expect(shorter.out).toContain("heads\n  journal 6 of Test group was anchored as ");
  expect(shorter.out).toContain("the chain now ends before it\n1 finding\n");
});

test("balances prints the current balances, or those at the end of the --as-of day", async () => {
  const now = await evenly("balances", "--events", "events.json");
  expect(now.out).toBe("Test group\n  Ann   6.33 EUR\n  Bea  -3.00 EUR\n  Cal  -3.33 EUR\n");
  // The write-off is dated 2026-10-06.
  const earlier = await evenly("balances", "--events", "events.json", "--as-of", "2026-10-05");
  expect(earlier.out).toBe(
    "at the end of 2026-10-05\nTest group\n  Ann   6.66 EUR\n  Bea  -3.33 EUR\n  Cal  -3.33 EUR\n",
  );
});

test("feed describes a write-off differently from a payment, in English and Japanese", async () => {
  const english = await evenly("feed", "--events", "events.json");
  expect(english.out).toBe(
    [
      "Test group",
      "  2026-10-03  Ann paid 9.00 EUR for “Supper”, shared by Ann, Bea and Cal.",
      "  2026-10-03  Corrected: Ann paid 10.00 EUR for “Supper”, shared by Ann, Bea and Cal.",
      "  2026-10-06  Ann forgave 0.33 EUR that Bea owed. No money moved.",
      "  2026-10-03  Ann paid 0.07 EUR for “Supper”, shared by Ann, Bea and Cal.",
      "  2026-10-03  “Supper” (0.07 EUR) was deleted.",
      "",
    ].join("\n"),
  );
  const japanese = await evenly("feed", "--events", "events.json", "--language", "ja");
  expect(japanese.out).toBe(
    [
      "Test group",
      "  2026-10-03  Annが「Supper」で9.00 EURを払い、Ann・Bea・Calで分けた。",
      "  2026-10-03  訂正：Annが「Supper」で10.00 EURを払い、Ann・Bea・Calで分けた。",
      "  2026-10-06  Annは、Beaの借り0.33 EURを返さなくてよいことにした。お金は動いていない。",
      "  2026-10-03  Annが「Supper」で0.07 EURを払い、Ann・Bea・Calで分けた。",
      "  2026-10-03  「Supper」（0.07 EUR）を取り消した。",
      "",
    ].join("\n"),
  );
});

describe("a command that cannot run explains the error, writes nothing and opens a ledger only if needed", () => {
  test.each([
    [
      ["verify-ledger"],
      "no ledger specified: pass --database URL, --data FOLDER, --events FILE or --commands FILE",
      0,
    ],
    [["verify-ledger", "--events", "none.json", "--result", "v"], "cannot read none.json", 0],
    [
      ["verify-ledger", "--events", "broken.json", "--result", "v"],
      "broken.json:2:13: invalid JSON: expected a value, found `}`",
      0,
    ],
    [["apply", "broken.json", "--result", "v"], "broken.json:2:13: invalid JSON", 0],
    [
      ["verify-ledger", "--events", "refused.json", "--result", "v"],
      `refused.json: event ${id("e1")} was rejected: expense:${id("1")} is not recorded, but this event is based on its version 1`,
      1,
    ],
    [
      ["verify-ledger", "--events", "events.json", "--tamper", "typo.sql", "--result", "v"],
      'typo.sql: relation "balance" does not exist (SQLSTATE 42P01)',
      1,
    ],
    [
      ["rebuild-balances", "kyoto", "--events", "events.json"],
      '"kyoto" is not a group id: expected a lowercase UUID',
      0,
    ],
    [
      ["verify-ledger", "--events", "events.json", "--anchor", "script.json"],
      "script.json: not a valid heads file: /schema: ",
      0,
    ],
    [
      ["balances", "--events", "events.json", "--as-of", "2026-02-30"],
      '--as-of "2026-02-30" is not a valid date',
      0,
    ],
    [["migrate"], "nothing to migrate: pass --database URL, --data FOLDER, or --schema FILE", 0],
    [["verify"], 'evenly: unknown command "verify".', 0],
    [
      ["feed", "--language", "fr", "--events", "events.json"],
      '--language takes en or ja, not "fr"',
      0,
    ],
  ])("%s", async (args, message, openCount) => {
    const result = await evenly(...args);
    expect(result.err).toContain(message);
    expect({
      status: result.status,
      out: result.out,
      written: result.written.size,
      openCount: result.openCount,
    }).toEqual({
      status: 2,
      out: "",
      written: 0,
      openCount,
    });
  });
});

describe("evenly as a child process", () => {
  const directory = mkdtempSync(join(tmpdir(), "evenly-"));
  afterAll(() => rmSync(directory, { recursive: true, force: true }));
  const spawnEvenlyWithFlags = (options: readonly string[], args: readonly string[]) =>
    spawnSync(process.execPath, [...options, main, ...args], {
      cwd: directory,
      encoding: "utf8",
      env: {
        PATH: process.env["PATH"],
        NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"],
        TZ: "Asia/Tokyo",
        LANG: "ja_JP.UTF-8",
      },
    });
  const spawnEvenly = (...args: readonly string[]) => spawnEvenlyWithFlags([], args);

  const applyInProcess = (...args: readonly string[]) =>
    runEvenlyWith({ files: [{ name: "events.json", text: files["events.json"] ?? "" }] }, [
      ...["apply", "events.json", "--book", "one.json"],
      ...args,
    ]);
  beforeAll(() => writeFileSync(join(directory, "events.json"), files["events.json"] ?? ""));

  test("a ledger in a directory persists for another process, which compiles PGlite only with V8's baseline compiler", async () => {
    const dataDirectory = join(directory, "ledger");
    // A prebuilt cluster saves running initdb, which the test of the quick start also does.
    if (!includesNightly) {
      mkdirSync(dataDirectory);
      execFileSync("tar", ["-xf", "-", "-C", dataDirectory], {
        input: await getEmptyClusterTar(),
        stdio: "pipe",
      });
    }
    const first = await applyInProcess("--data", dataDirectory);
    expect(first).toMatchObject({ status: 0, err: `writing to the ledger in ${dataDirectory}\n` });
    const args = ["--data", "ledger", "--book", "two.json", "--result", "v.json"];
    const { status, stdout, stderr } = spawnEvenlyWithFlags(
      ["--trace-wasm-compilation-times"],
      ["apply", "events.json", ...args],
    );
    expect({ status, stderr }).toEqual({ status: 0, stderr: "writing to the ledger in ledger\n" });
    expect(stdout).toContain("0 applied, 5 known, 0 parked, 0 refused");
    expect(readFileSync(join(directory, "two.json"), "utf8")).toBe(first.written.get("one.json"));
    expect(readdirSync(directory).sort()).toEqual(["events.json", "ledger", "two.json", "v.json"]);
    const compiled = [...stdout.matchAll(/^Compiled function (\S+)#(\d+) using (\w+)/gm)];
    // Node's TypeScript stripping also uses a WebAssembly module, but that one has fewer functions.
    const engineModuleId = compiled.find(
      ([, , functionIndex]) => Number(functionIndex) > 10_000,
    )?.[1];
    const compilers = compiled
      .filter(([, moduleId]) => moduleId === engineModuleId)
      .map(([, , , compiler]) => compiler);
    expect(new Set(compilers)).toEqual(new Set(["Liftoff"]));
  });

  test("a ledger on a server matches the in-memory one, and permission and connection errors exit with 2", async () => {
    const [installation] = await listInstallations();
    if (installation === undefined) throw new Error("this machine has no PostgreSQL");
    const server = await startServer(installation);
    try {
      const inMemory = await applyInProcess();
      expect(inMemory.status).toBe(0);
      const args = ["--database", server.url(), "--book", "two.json"];
      expect(spawnEvenly("apply", "events.json", ...args).stderr).toMatch(/^writing to .*\n$/);
      expect(readFileSync(join(directory, "two.json"), "utf8")).toBe(
        inMemory.written.get("one.json"),
      );
      const verified = await runEvenly("verify-ledger", "--database", server.url());
      expect(verified.out).toBe("scanned 6 journals, 22 postings and 3 balances\nclean\n");

      const owner = await openPostgres(server.url());
      await owner.transaction("owner", (session) =>
        session.script(
          "create role shop login in role ledger_app; revoke temporary on database postgres from public",
        ),
      );
      await owner.close();
      const rebuilt = await runEvenly(
        "rebuild-balances",
        id("91"),
        "--database",
        server.url("shop"),
      );
      expect(rebuilt.err).toBe(
        'evenly: permission denied to create temporary tables in database "postgres": ' +
          "a rebuild needs privileges to write balances and to create temporary tables\n",
      );
      expect(rebuilt.status).toBe(2);
    } finally {
      await server.stop();
    }
    const afterStop = await runEvenly("balances", "--database", server.url());
    expect(afterStop.err).toContain("evenly: cannot reach the database: ");
    expect(afterStop.status).toBe(2);
    const withBothLocations = await runEvenly(
      "balances",
      "--database",
      server.url(),
      "--data",
      "ledger",
    );
    expect(withBothLocations.err).toContain("pass either --database or --data, not both");
  });

  test.each([
    [
      ["verify-ledger", "--events", "none.json"],
      2,
      "evenly: cannot read none.json: no such file or directory\n",
    ],
    [["verify-ledger", "--ledger"], 2, "evenly verify-ledger: unknown option --ledger."],
    [["--help"], 0, ""],
  ])("%s exits with %s", (args, status, message) => {
    const result = spawnEvenly(...args);
    expect(result.stderr).toContain(message);
    expect(result.status).toBe(status);
  });
});

describe("exit codes and output of the relay, report and export commands", () => {
  test.each([
    [["paid", "--events", "events.json"], 0, "no payments"],
    [["settle-up", "--events", "events.json"], 0, "the minimum is 2 payments"],
    [["export", "--events", "events.json", "--to", "hledger"], 0, "commodity 1000.00 EUR"],
    [["balances", "--events", "events.json", "--recorded-until", "yesterday"], 2, ""],
    [["relay", "--data", "x"], 0, "read 0: 0 applied, 0 known, 0 waiting, 0 parked"],
    [["relay", "--data", "x", "--follow"], 0, "read 0"],
    [["relay", "rebase", "--data", "x"], 0, "the outbox is in epoch 2"],
    [["status", "--data", "x"], 0, "0 events are undelivered"],
    [["parked", "list", "--data", "x"], 0, "no parked events"],
    [["parked", "retry", id("e1"), "--data", "x"], 2, ""],
    [["parked", "drop", "e1", "--because", "no", "--data", "x"], 2, ""],
    [["relay"], 2, ""],
    [["relay", "--data", "x", "--batch", "0"], 2, ""],
  ])("%j exits with %i", async (args, status, out) => {
    const result = await evenly(...args);
    expect(result.status, result.err).toBe(status);
    expect(result.out).toContain(out);
    if (status === 2) expect(result.err).not.toBe("");
  });
});

describe("attempt", () => {
  test("reports the statement and the server's message for each rejected step", async () => {
    const result = await evenly("attempt", "script.json", "--result", "a.json");
    expect(result.status).toBe(0);
    expect(result.out).toBe(
      [
        "refused at statement 2 of 2 (SQLSTATE 42501): history",
        "  permission denied for table journals",
        "done: counting",
        "  journals 0",
        "",
      ].join("\n"),
    );
    expect(result.written.get("a.json")).toContain('"sqlstate": "42501"');
  });

  test("exits with 1 if a step's outcome is not the expected one", async () => {
    const result = await evenly("attempt", "hopeful.json");
    expect(result.status).toBe(1);
    expect(result.out).toContain("expected: done");
  });
});
