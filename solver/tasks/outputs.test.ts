import { spawnSync } from "node:child_process";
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

// As processes in a folder with the files of two demos: an output never takes the place of an input or of
// another output, and a command writes all of its outputs or none.

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "yichus-outputs-"));
  for (const demo of ["admission", "interleaving/lost-update"]) {
    const files = at(`../../content/demos/${demo}`);
    cpSync(files, folder, {
      recursive: true,
      filter: (from) => from === files || /\.\w+$/.test(from),
    });
  }
  symlinkSync(".", join(folder, "linked"));
  linkSync(join(folder, "batch-sample.json"), join(folder, "second-name.json"));
});
afterEach(() => rmSync(folder, { recursive: true }));

const files = (): ReadonlyMap<string, string> =>
  new Map(
    readdirSync(folder)
      .filter((name) => name !== "linked")
      .map((name) => [name, readFileSync(join(folder, name), "latin1")]),
  );

function yichus(line: string) {
  return spawnSync(process.execPath, [at("../main.ts"), ...line.split(" ")], {
    cwd: folder,
    encoding: "utf8",
  });
}

const ledger = "ledger.bosatsu ledger.spec.bosatsu ledger_handlers.bosatsu";
const admit = `admit ${ledger} --batch batch-sample.json`;
const account = "account.bosatsu account.properties.bosatsu";

describe("is refused, with every file as it was:", () => {
  test.each([
    [`${admit} --result ledger_handlers.bosatsu`, "it would overwrite an input"],
    [`${admit} --result second-name.json`, "the input batch-sample.json;"],
    [`${admit} --carry x.json --result x.json`, "it is used for two outputs"],
    [`${admit} --carry none/q.json --result r.json`, "no such file or directory"],
    [`interleave ${account} --scenario apart.json --result ./apart.json`, "the input apart.json"],
  ])("%s", (line, why) => {
    const before = files();
    const { status, stdout, stderr } = yichus(line);
    expect({ status, stdout, stderr }).toEqual({
      status: 2,
      stdout: "",
      stderr: expect.stringContaining(why),
    });
    expect(files()).toEqual(before);
  });
});

test("a folder of sources may hold the result, again and again", () => {
  mkdirSync(join(folder, "all"));
  for (const name of account.split(" ")) renameSync(join(folder, name), join(folder, "all", name));
  const line = "interleave all --scenario apart.json --result all/r.json";
  expect([yichus(line).status, yichus(line).status]).toEqual([1, 1]);
  const { stderr } = yichus(line.replace("all/r.json", "linked/all/account.bosatsu"));
  expect(stderr).toContain("it would overwrite the input all/account.bosatsu;");
});
