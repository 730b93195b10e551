import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
import path from "node:path";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { includesNightly } from "../../tests/support/nightly.ts";
import { audit, folderPlace } from "../audit/standalone/index.ts";
import { sha256 } from "../bytes.ts";
import { describeThisBuilder } from "../publish/builders.ts";
import { compareWithPreviousDeploy } from "../publish/previous-deploy.ts";
import { publish } from "../publish/publish.ts";
import { withWithheldFiles } from "../publish/published-results.ts";
import { withDigests } from "../runs/execution/execution.ts";
import { readFiles, writeFiles } from "./files.testing.ts";
import { changeFiles, checkWritable } from "./owned-directory.ts";
import { formatRecord } from "./record.ts";

/** Lets every change to the disk fail after some steps, as in a killed process. Returns whether that happened. */
async function isKilledAfter(steps: number, work: () => Promise<void>): Promise<boolean> {
  const { appendFileSync, writeFileSync, renameSync, unlinkSync, rmSync } = fs;
  const real = { appendFileSync, writeFileSync, renameSync, unlinkSync, rmSync };
  let left = steps;
  const counted = Object.entries(real).map(([name, change]) => [
    name,
    (...args: unknown[]) => {
      left -= 1;
      if (left < 0) throw new Error("killed");
      return Reflect.apply(change, fs, args);
    },
  ]);
  Object.assign(fs, Object.fromEntries(counted));
  syncBuiltinESMExports();
  try {
    await work();
  } catch (error) {
    if (left >= 0) throw error;
  } finally {
    Object.assign(fs, real);
    syncBuiltinESMExports();
  }
  return left < 0;
}

let top = "";
let base = "";
beforeEach(() => {
  top = fs.mkdtempSync(path.join(os.tmpdir(), "receipts-owned-"));
  base = path.join(top, "base");
  onTestFinished(() => fs.rmSync(top, { recursive: true }));
});

const directory = () => ({ base, record: path.join(top, "record") });
const write = (files: Record<string, string>, remove?: () => boolean) =>
  changeFiles(directory(), {
    write: new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])),
    ...(remove === undefined ? {} : { remove }),
  });
const everything = () => true;

describe("a directory shared with the user", () => {
  test("removal deletes only recorded files that are unchanged, and reports the changed ones", () => {
    write({ "a/ours": "1", "a/edited": "2", "b/c/ours": "3" });
    writeFiles(base, { "a/edited": "mine", "a/theirs": "mine" });
    expect(write({}, everything)).toEqual(["a/edited"]);
    expect(readFiles(base)).toEqual({ "a/edited": "mine", "a/theirs": "mine" });
    expect(fs.readdirSync(base)).toEqual(["a"]);
  });

  test.for([
    ["a/b", "a/b already exists and was not written by receipts"],
    ["a", "a already exists and is not a directory"],
    ["a/b/c", "a/b already exists and is not a regular file"],
  ] as const)("a user's file at %s stops the whole change", ([name, message]) => {
    write({ old: "1" });
    writeFiles(base, { [name]: "mine" });
    expect(() => write({ first: "1", "a/b": "2" }, everything)).toThrow(message);
    expect(readFiles(base)).toEqual({ old: "1", [name]: "mine" });
  });

  test("an owned file can become a directory, and the reverse", () => {
    write({ a: "1", "b/c": "2" });
    write({ "a/c": "3", b: "4" }, everything);
    expect(readFiles(base)).toEqual({ "a/c": "3", b: "4" });
  });

  test.for(["a", "a/b"])("a symbolic link at %s is neither written nor deleted through", (link) => {
    write({ "a/b": "same" });
    writeFiles(top, { "outside/a/b": "same" });
    fs.rmSync(path.join(base, link), { recursive: true });
    fs.symlinkSync(path.join(top, "outside", link), path.join(base, link));
    expect(() => write({ "a/b": "new" })).toThrow("is a symbolic link");
    write({}, everything);
    expect(fs.readFileSync(path.join(base, "a/b"), "utf8")).toBe("same");
  });

  test("a user's hard link to an owned file keeps its content", () => {
    write({ a: "old" });
    fs.linkSync(path.join(base, "a"), path.join(base, "backup"));
    write({ a: "new" });
    expect(readFiles(base)).toEqual({ a: "new", backup: "old" });
  });

  test("a path that leaves the directory is ignored in a record, and refused as a target", () => {
    writeFiles(top, { mine: "mine", "base/other": "" });
    const entry = { digests: [sha256(Buffer.from("mine"))], isWritten: true };
    const names = ["../mine", path.join(top, "mine")];
    writeFiles(top, { record: formatRecord(new Map(names.map((name) => [name, entry]))) });
    write({}, everything);
    for (const name of names) expect(() => write({ [name]: "" })).toThrow("is not a file inside");
    expect(readFiles(top)["mine"]).toBe("mine");
  });

  test("a user's file at the path of one that a killed process deleted is not restored", async () => {
    write({ a: "1", b: "2" });
    expect(await isKilledAfter(3, async () => void write({}, everything))).toBe(true);
    expect(readFiles(base)).not.toHaveProperty("a");
    writeFiles(base, { a: "mine" });
    const restoring = { ...directory(), mayRestore: (_: string, isWritten: boolean) => isWritten };
    expect(() => changeFiles(restoring, { write: new Map([["a", Buffer.of()]]) })).toThrow(
      "already exists",
    );
  });

  test("a truncated record is continued, and a user's file with its name is refused", () => {
    write({ a: "1" });
    fs.appendFileSync(directory().record, '["writing","ab');
    write({ b: "2" });
    write({}, everything);
    expect(readFiles(base)).toEqual({});
    writeFiles(top, { record: "\nmine\n" });
    expect(() => write({ a: "1" })).toThrow("is not a record written by receipts");
  });
});

/** Publishes one run whose only input has this name. */
async function publishRun(id: string, input = "in.txt") {
  const execution = {
    exitCode: 0,
    stdout: Buffer.from(id),
    stderr: Buffer.of(),
    products: new Map(),
    undeclared: [],
    materials: new Map([[input, Buffer.from("input\n")]]),
    usage: { startedOn: "2026-01-01T00:00:00.000Z", durationMs: 1, peakMemoryBytes: 1 },
  };
  const run = withDigests(
    {
      id,
      title: { en: id },
      directory: ".",
      command: ["cat"],
      exitCode: 0,
      materials: [{ name: input }],
      products: [],
      byproducts: [{ name: "stdout" }, { name: "stderr" }],
      requires: [],
      pages: [],
    },
    execution,
  );
  const after = { schema: "receipts.manifest/1" as const, runs: [run] };
  const executed = withWithheldFiles({
    executions: new Map([[id, execution]]),
    unavailable: new Map(),
    after,
  });
  const since = await compareWithPreviousDeploy(undefined, executed);
  const builders = describeThisBuilder({ before: after, comparisons: [] });
  await publish(base, executed, { startedOn: new Date(0), since, builders });
}

describe("publishing over a copy of release 0.2.0", () => {
  const released = path.join(import.meta.dirname, "../../tests/release/fixtures/0.2.0/published");
  const mine = { "index.html": "page", "archives/v1.zip": "zip", "sources/notes.txt": "notes" };
  function restore(): void {
    fs.rmSync(base, { recursive: true, force: true });
    fs.cpSync(released, base, { recursive: true });
    writeFiles(base, mine);
  }
  beforeEach(restore);

  async function expectOnlyRun(id: string): Promise<void> {
    const files = readFiles(base);
    expect(files).toMatchObject(mine);
    expect(Object.keys(files).filter((name) => /^(artifacts|sources|\.)/.test(name))).toEqual([
      `artifacts/${id}/stderr.txt`,
      `artifacts/${id}/stdout.txt`,
      "sources/in.txt",
      "sources/notes.txt",
    ]);
    expect((await audit(await folderPlace(base))).problems).toEqual([]);
  }

  test("replaces the old copy, keeps the user's files and passes the audit", async () => {
    await publishRun("a/one");
    await publishRun("a/two");
    await expectOnlyRun("a/two");
  });

  test("succeeds after git converted the copy's line endings", async () => {
    for (const [name, text] of Object.entries(readFiles(base))) {
      writeFiles(base, { [name]: text.replaceAll("\n", "\r\n") });
    }
    await publishRun("a/one");
    await expectOnlyRun("a/one");
  });

  test.for([
    ["history.json", "history.json already exists"],
    ["SHA256SUMS", "SHA256SUMS already exists"],
    ["execution.json", "deploy-manifest.json already exists"],
    ["sources/cities.csv", "cities.csv is no longer published, but was changed"],
  ] as const)("changes nothing if the user replaced %s", async ([name, message]) => {
    writeFiles(base, { [name]: "mine" });
    const before = readFiles(base);
    await expect(publishRun("a/one")).rejects.toThrow(message);
    expect(readFiles(base)).toEqual(before);
  });

  test("does not adopt a user's file that execution.json lists as a page", async () => {
    await publishRun("a/one");
    await expect(publishRun("a/one", "notes.txt")).rejects.toThrow("notes.txt already exists");
  });

  test("leaves nothing of an interrupted publish after the next one", async () => {
    let steps = 0;
    // Writing a file takes four steps, so an odd stride interrupts each of them.
    const stride = includesNightly ? 7 : 19;
    for (let isKilled = true; isKilled; steps += stride) {
      restore();
      isKilled = await isKilledAfter(steps, () => publishRun("a/one"));
      await publishRun("a/two");
      await expectOnlyRun("a/two");
    }
    expect(steps).toBeGreaterThan(70);
  });
});

test("a file that another process replaces during a check is still owned", () => {
  const directory = { base, record: path.join(base, ".owned") };
  const writeCache = (text: string) =>
    changeFiles(directory, { write: new Map([["reuse.json", Buffer.from(text)]]) });
  writeCache("old");
  // The listed files are read after the record.
  const listed = () => {
    if (fs.readFileSync(path.join(base, "reuse.json"), "utf8") === "old") writeCache("new");
    return [];
  };
  expect(checkWritable({ ...directory, listed }, ["reuse.json"])).toEqual([]);
});
