import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { encodeEvents } from "@receipts/formats/ledger/events.ts";
import {
  balances,
  deliver,
  type Ledger,
  open,
  orThrow,
  readEvents,
  rebuild,
  record,
  settleUp,
  verify,
} from "evenly";
import { afterAll, beforeAll, expect, test } from "vitest";
import { deletion, eventsFile, expense, id } from "./testing/event-fixtures.ts";

// Tests the public API as users import it, by the package name.

mkdirSync("build", { recursive: true });
const directory = mkdtempSync("build/evenly-door-");
let ledger: Ledger;
beforeAll(async () => {
  ledger = orThrow(await open({ memory: true }));
});
afterAll(async () => {
  await ledger.close();
  rmSync(directory, { recursive: true, force: true });
});

const timestampAndSeed = { at: "2026-10-04T08:00:00.000Z", seed: "door" };

test("the library guide's first example and its continuations type-check, and print the documented output", () => {
  const guide = readFileSync("docs/evenly/library.md", "utf8");
  const example = join(directory, "example.ts");
  const [first = "", ...others] = guide.match(/(?<=```ts\n)[\s\S]*?(?=```)/g) ?? [];
  const continuations = others.filter((text) => !text.startsWith("import")).join("");
  writeFileSync(
    example,
    first.replace("await ledger.close", (end) => continuations + end),
  );
  const run = (...args: readonly string[]) =>
    spawnSync(process.execPath, args, { encoding: "utf8" });
  const flags =
    "--ignoreConfig --checkers 1 --noEmit --strict --module nodenext --target es2024 --types node --skipLibCheck --allowImportingTsExtensions --resolveJsonModule";
  const checked = run("node_modules/typescript-native/bin/tsc", ...flags.split(" "), example);
  expect(checked.stdout).toBe("");
  const { stdout, stderr } = run(
    "--liftoff-only",
    "--import=./tests/support/with-empty-cluster.ts",
    example,
  );
  expect(stderr).toBe("");
  const lines = stdout.trimEnd().split("\n");
  expect(lines.splice(2)).toEqual(continuations.match(/(?<=; \/\/ ).*/g));
  expect(lines.sort()).toEqual(["Ann 6.25 EUR", "Bea -6.25 EUR"]);
  for (const line of lines) expect(guide).toContain(`\`${line}\``);
});

test("record is idempotent, and after deliver the balances, settleUp, verify and rebuild functions agree", async () => {
  const text = encodeEvents(
    eventsFile(
      expense({ event: id("e1"), expense: id("1"), minor: 900n }),
      expense({ event: id("e2"), expense: id("1"), minor: 1000n, version: 2 }),
      deletion(id("e3"), id("4"), 1),
    ),
  );
  const batch = orThrow(readEvents(text));
  expect(orThrow(await record(ledger, batch))).toMatchObject([
    { outcome: "recorded" },
    { outcome: "recorded" },
    { outcome: "refused", problem: { code: "version_conflict", place: id("e3") } },
  ]);
  expect(orThrow(await record(ledger, batch))[0]).toEqual({ event: id("e1"), outcome: "known" });
  expect(orThrow(await balances(ledger))).toEqual([]);
  expect(orThrow(await deliver(ledger, timestampAndSeed))).toEqual({
    applied: 2,
    known: 0,
    waiting: 0,
    parked: 0,
  });
  const memberBalances = orThrow(await balances(ledger));
  expect(memberBalances.map(({ name, text: amount }) => `${name} ${amount}`)).toEqual([
    "Ann 6.66 EUR",
    "Bea -3.33 EUR",
    "Cal -3.33 EUR",
  ]);
  expect(orThrow(await balances(ledger, { asOf: "2026-10-01" }))).toEqual([]);
  expect(orThrow(await settleUp(ledger))).toMatchObject([
    { fromName: "Bea", toName: "Ann", minor: 333n },
    { fromName: "Cal", toName: "Ann", minor: 333n },
  ]);
  expect(orThrow(await verify(ledger))).toEqual({ findings: [], journals: 3, postings: 12 });
  expect(orThrow(await rebuild(ledger))).toEqual({ changed: [] });
});

test("invalid input returns a problem with a code and a location", async () => {
  const invalidEvent = expense({ event: "e1", expense: id("1"), minor: 900n });
  expect(await record(ledger, { events: [invalidEvent] })).toMatchObject({
    ok: false,
    problem: { code: "shape", place: "$.events[0].id" },
  });
  expect(readEvents("{]")).toMatchObject({ ok: false, problem: { code: "json", place: "1:2" } });
  const ledgerPath = join(directory, "trip");
  expect(await open({ folder: ledgerPath })).toMatchObject({
    ok: false,
    problem: { code: "no_ledger", place: ledgerPath },
  });
  expect(await open({ server: `postgres://nobody@/none?host=${directory}` })).toMatchObject({
    ok: false,
    problem: { code: "unreachable", place: null },
  });
  expect(await deliver(ledger, { ...timestampAndSeed, at: "now" })).toMatchObject({
    problem: { code: "shape", place: "at" },
  });
});
