import {
  cpSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { runInProcess } from "../../tests/support/run-in-process.ts";
import { shellProgram } from "../shell-commands.ts";

// Runs commands in a directory with the files of two demos. An output never overwrites an input or
// another output, and a command writes all of its outputs or none.

const resolvePath = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
let directory = "";
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "yichus-outputs-"));
  for (const demo of ["admission", "interleaving/lost-update"]) {
    const files = resolvePath(`../../content/demos/${demo}`);
    cpSync(files, directory, {
      recursive: true,
      filter: (from) => from === files || /\.\w+$/.test(from),
    });
  }
  symlinkSync(".", join(directory, "linked"));
  linkSync(join(directory, "batch-sample.json"), join(directory, "second-name.json"));
});
afterEach(() => rmSync(directory, { recursive: true }));

const snapshotFiles = (): ReadonlyMap<string, string> =>
  new Map(
    readdirSync(directory)
      .filter((name) => name !== "linked")
      .map((name) => [name, readFileSync(join(directory, name), "latin1")]),
  );

function yichus(commandLine: string) {
  return runInProcess(shellProgram, {}, commandLine.split(" "), directory);
}

const ledger = "ledger.bosatsu ledger.spec.bosatsu ledger_handlers.bosatsu";
const admit = `admit ${ledger} --batch batch-sample.json`;
const account = "account.bosatsu account.properties.bosatsu";

describe("a conflicting or unwritable output is rejected, and no file changes", () => {
  test.each([
    [`${admit} --result ledger_handlers.bosatsu`, "it would overwrite an input"],
    [`${admit} --result second-name.json`, "the input batch-sample.json;"],
    [`${admit} --carry x.json --result x.json`, "it is used for two outputs"],
    [`${admit} --carry none/q.json --result r.json`, "no such file or directory"],
    [`interleave ${account} --scenario apart.json --result ./apart.json`, "the input apart.json"],
  ])("rejects: yichus %s", async (commandLine, message) => {
    const before = snapshotFiles();
    const { status, stdout, stderr } = await yichus(commandLine);
    expect({ status, stdout, stderr }).toEqual({
      status: 2,
      stdout: "",
      stderr: expect.stringContaining(message),
    });
    expect(snapshotFiles()).toEqual(before);
  });
});

test("interleave can write its result into the source directory repeatedly, but not over a source file", async () => {
  mkdirSync(join(directory, "all"));
  for (const name of account.split(" "))
    renameSync(join(directory, name), join(directory, "all", name));
  const commandLine = "interleave all --scenario apart.json --result all/r.json";
  expect([(await yichus(commandLine)).status, (await yichus(commandLine)).status]).toEqual([1, 1]);
  const { stderr } = await yichus(commandLine.replace("all/r.json", "linked/all/account.bosatsu"));
  expect(stderr).toContain("it would overwrite the input all/account.bosatsu;");
});
