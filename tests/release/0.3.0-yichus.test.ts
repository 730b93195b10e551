import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { copyOfFixture, fixtureDump, fixtureText } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const { run } = installedPackages("yichus");

/** Copies a fixture. Returns functions that run yichus in the copy and read its files. */
function openFixture(name: string) {
  const directory = copyOfFixture(`0.3.0/yichus/${name}`);
  const resolvePath = (file: string) => path.join(directory, file);
  return {
    pathOf: resolvePath,
    readText: (file: string) => readFileSync(resolvePath(file), "utf8"),
    yichus: (line: string) => run("yichus", line.split(" "), directory),
  };
}

describe("a batch committed by release 0.3.0", () => {
  test("is not applied again, keeps its ids reserved, and lets a new operation commit", async () => {
    const { url, psql, stop } = await startPostgres();
    onTestFinished(stop);
    psql(fixtureDump("0.3.0/yichus/database/accounts.sql"));
    const { yichus } = openFixture("database");
    const table = "--table accounts --key-column account --balance-column balance --scale 2";
    const admit = (batch: string) =>
      yichus(`admit rules.json --batch ${batch} --database ${url} ${table} --format json`);
    const readBalances = () =>
      psql("select account, balance from accounts").trim().split("\n").sort();
    const storedBalances = ["ann|49.75", "bo|210.25", "cy|12.00", "花子|0.50"];

    const repeated = admit("batch-1.csv");
    expect(repeated.status, repeated.stderr).toBe(0);
    expect(JSON.parse(repeated.stdout).database.alreadyApplied).toEqual(["rent", "お礼", "top-up"]);
    expect(readBalances()).toEqual(storedBalances);

    expect(admit("conflict.csv")).toMatchObject({
      status: 2,
      stderr: expect.stringContaining("rent"),
    });
    expect(readBalances()).toEqual(storedBalances);

    const next = admit("batch-2.json");
    expect(next.status, next.stderr).toBe(0);
    expect(JSON.parse(next.stdout).database.alreadyApplied).toEqual(["rent"]);
    expect(readBalances()).toEqual(["ann|49.75", "bo|190.15", "cy|32.10", "花子|0.50"]);
  });
});

describe("a queue of deferred operations written by release 0.3.0", () => {
  const admit =
    "admit rules.json --next-state state-3.csv --carry queue.json --key-column account --balance-column available --scale 2";

  test("is carried into the next batch, and gives the expected state and queue", () => {
    const { yichus, readText } = openFixture("carry");
    const { status, stderr } = yichus(`${admit} --batch batch-3.csv --state state-2.csv`);
    expect(status, stderr).toBe(0);
    expect(readText("state-3.csv")).toBe(readText("expected-state-3.csv"));
    // A rewritten queue may have a newer schema.
    const { schema: _schema, ...queue } = JSON.parse(readText("expected-queue-3.json"));
    expect(JSON.parse(readText("queue.json"))).toMatchObject(queue);
  });

  test.each([
    ["an id that was admitted before", "--batch repeated.csv --state state-2.csv", "rent"],
    ["a stale state", "--batch batch-3.csv --state state-1.csv", "state-1.csv"],
  ])("rejects %s with exit code 2, and writes nothing", (_, flags, expectedText) => {
    const { yichus, readText, pathOf: resolvePath } = openFixture("carry");
    const expectedFailure = { status: 2, stderr: expect.stringContaining(expectedText) };
    expect(yichus(`${admit} ${flags}`)).toMatchObject(expectedFailure);
    expect(readText("queue.json")).toBe(fixtureText("0.3.0/yichus/carry/queue.json"));
    expect(existsSync(resolvePath("state-3.csv"))).toBe(false);
  });
});

test("the application settings of release 0.3.0 still find the race", () => {
  const { status, stdout, stderr } = openFixture("application").yichus(
    "race shop.json --no-sandbox --first",
  );
  expect(status, stderr).toBe(1);
  expect(stdout).toContain("one ticket is sold once");
});
