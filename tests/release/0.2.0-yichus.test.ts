import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { copyOfFixture, fixtureText } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";

const { run } = installedPackages("yichus");

/** Copies a fixture. Returns functions that run yichus in the copy and read its files. */
function openFixture(name: string) {
  const directory = copyOfFixture(`0.2.0/yichus/${name}`);
  const resolvePath = (file: string) => path.join(directory, file);
  return {
    resolvePath,
    readText: (file: string) => readFileSync(resolvePath(file), "utf8"),
    yichus: (line: string) => run("yichus", line.split(" "), directory),
  };
}

const admit = "admit rules.json --batch batch-3.csv --next-state state-3.csv --carry queue.json";

test("a queue of deferred operations from an earlier release is carried into the next batch with the same verdicts and state", () => {
  const { yichus, readText } = openFixture("carry");
  const { status, stdout } = yichus(`${admit} --state state-2.csv --format json`);
  expect(status).toBe(0);
  expect(JSON.parse(stdout).operations).toMatchObject([
    { id: "r2", verdict: "admitted" },
    { id: "r3", verdict: "deferred" },
    { id: "r5", verdict: "deferred" },
    { id: "r6", verdict: "deferred" },
    { id: "r7", verdict: "admitted" },
  ]);
  expect(readText("state-3.csv")).toBe(readText("expected-state-3.csv"));
  // A rewritten queue may have a newer schema.
  const { schema: _schema, ...queue } = JSON.parse(readText("expected-queue-3.json"));
  expect(JSON.parse(readText("queue.json"))).toMatchObject(queue);
});

test("carrying a queue from an earlier release with a stale state exits with code 2 and writes nothing", () => {
  const { yichus, readText, resolvePath } = openFixture("carry");
  expect(yichus(`${admit} --state state-1.csv`).status).toBe(2);
  expect(readText("queue.json")).toBe(fixtureText("0.2.0/yichus/carry/queue.json"));
  expect(existsSync(resolvePath("state-3.csv"))).toBe(false);
});

test("a compact result from an earlier release is explained with the same amounts and operations", () => {
  const { yichus, readText } = openFixture("compact");
  const extractFacts = (output: string) => [...new Set(output.match(/\b(?:\d+|gift|rent|ann)\b/g))];
  const { status, stdout } = yichus("explain result.json gift");
  expect(status).toBe(0);
  expect(extractFacts(stdout)).toEqual(
    expect.arrayContaining(extractFacts(readText("expected-explain.txt"))),
  );
});
