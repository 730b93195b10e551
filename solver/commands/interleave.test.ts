import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeEach, expect, test } from "vitest";
import { interleave as interleaveWithLibrary } from "../index.ts";
import { createDirectoryRunner } from "./yichus.testing.ts";

/** These tests run the command in a temporary directory that contains the files of the lost-update demo. */

const demo = fileURLToPath(
  new URL("../../content/demos/interleaving/lost-update/", import.meta.url),
);
const directory = mkdtempSync(join(tmpdir(), "yichus-"));
afterAll(() => rmSync(directory, { recursive: true }));
beforeEach(() => {
  for (const name of readdirSync(directory)) rmSync(join(directory, name));
  cpSync(demo, directory, { recursive: true });
});

const names = ["account.bosatsu", "account.properties.bosatsu"];

const yichus = createDirectoryRunner(directory);
const interleave = (scenario: string, ...args: readonly string[]) =>
  yichus("interleave", ...names, "--scenario", scenario, ...args);

const read = (name: string): string => readFileSync(join(directory, name), "utf8");

test("interleave exits with 1 for a violated property, lists the steps, and writes the same result as the library function", async () => {
  const { status, stdout, stderr } = await interleave("apart.json", "--result", "r.json");
  expect({ status, stderr }).toEqual({ status: 1, stderr: "" });
  expect(stdout).toContain("VIOLATED  always at the end: no withdrawal is lost (broken by 4 of 6)");
  expect(stdout).toContain("2. ben, preempting ana, reads balance: 100.");
  const libraryResult = await interleaveWithLibrary({
    sources: names.map((path) => ({ path, text: read(path) })),
    scenario: { path: "apart.json", text: read("apart.json") },
  });
  const { document } = libraryResult.ok ? libraryResult : {};
  expect(read("r.json")).toBe(document);
  expect((await interleave("apart.json", "--format", "json")).stdout).toBe(document);
});

test.each([
  ["account.bosatsu", "seen.sub(amount)", "seen.sub(amuont)", "amuont", "error"],
  ["account.properties.bosatsu", "pure, read", "pure, read, write", "write", "lint"],
  ["apart.json", '"withdraw"', '"withdrow"', '"withdrow"', "error"],
  ["apart.json", '"20"', '"x"', '"x"', "error"],
  ["apart.json", '"id": "ben"', '"id" "ben"', '"', "error"],
] as const)("reports the location of the problem in %s when %s becomes %s", async (...row) => {
  const [file, from, to, expectedText, severity] = row;
  const text = (path: string): string =>
    path === file ? read(path).replace(from, to) : read(path);
  const { problems } = await interleaveWithLibrary({
    sources: names.map((path) => ({ path, text: text(path) })),
    scenario: { path: "apart.json", text: text("apart.json") },
  });
  const [first] = problems;
  expect(first).toMatchObject({ place: { path: file }, severity });
  expect(text(file).slice(first?.place?.start, first?.place?.end)).toBe(expectedText);
});

test("interleave exits with 0 and reports the number of interleavings when all properties hold", async () => {
  const { status, stdout } = await interleave("at-once.json");
  expect(status).toBe(0);
  expect(stdout).toContain("They cover all 2 interleavings.");
});

test("--replay accepts an earlier result or a list of ids", async () => {
  await interleave("apart.json", "--result", "r.json");
  const again = await interleave("apart.json", "--replay", "r.json");
  expect(again.status).toBe(1);
  expect(again.stdout).toContain("One schedule was replayed.");
  writeFileSync(join(directory, "serial.json"), '["ana", "ana", "ben", "ben"]');
  const serial = await interleave("apart.json", "--replay", "serial.json");
  expect(serial.status).toBe(0);
  expect(serial.stdout).toContain("no withdrawal is lost (on this schedule alone)");
});

test("interleave exits with 1 and reports undecided properties as unknown when it reaches --bound", async () => {
  const { status, stdout } = await interleave("apart.json", "--bound", "3");
  expect(status).toBe(1);
  expect(stdout).toContain(
    "unknown   always at the end: no withdrawal is lost (search bound exhausted)",
  );
  expect(stdout).toContain("The search stopped at --bound");
});

test.each<readonly [readonly string[], string]>([
  [["apart.json", "--bound", "0"], "a whole number from 1 to 999999999, not"],
  [["none.json"], "none.json: cannot be read: no such file was provided."],
  [
    ["apart.json", "--replay", "none.json"],
    "none.json: cannot be read: no such file was provided.",
  ],
  [["account.bosatsu"], "account.bosatsu:1:1: expected a value, found `#`."],
  [["apart.json", "--format", "xml"], "--format takes text or json"],
])(
  "interleave --scenario %j exits with 2 and writes no result",
  async ([scenario = "", ...args], expected) => {
    const { status, stdout, stderr } = await interleave(scenario, ...args, "--result", "r.json");
    expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
    expect(stderr).toContain(expected);
    expect(existsSync(join(directory, "r.json"))).toBe(false);
  },
);
