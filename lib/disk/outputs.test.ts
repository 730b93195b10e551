import {
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { claimOutputs } from "./outputs.ts";

const start = process.cwd();
let folder = "";
beforeEach(() => {
  folder = realpathSync(mkdtempSync(path.join(os.tmpdir(), "receipts-outputs-")));
  mkdirSync(path.join(folder, "real"));
  writeFileSync(path.join(folder, "real/in"), "input");
  writeFileSync(path.join(folder, "real/old"), "an older output");
  symlinkSync("real", path.join(folder, "linked"));
  symlinkSync("real/in", path.join(folder, "link to in"));
  symlinkSync("link to in", path.join(folder, "link to a link"));
  symlinkSync("real/new", path.join(folder, "link to nothing"));
  symlinkSync("/dev/null", path.join(folder, "link to null"));
  linkSync(path.join(folder, "real/in"), path.join(folder, "second name of in"));
  process.chdir(folder);
});
afterEach(() => {
  process.chdir(start);
  rmSync(folder, { recursive: true, force: true });
});

const isFolding = (): boolean => existsSync(path.join(folder, "REAL"));
const everything = () =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .sort()
    .map((name) =>
      statSync(name, { throwIfNoEntry: false })?.isFile()
        ? [name, readFileSync(name, "utf8")]
        : [name],
    );

describe("an output that is an input or another output is refused, and nothing is touched", () => {
  test.each<readonly [readonly string[], readonly string[], string]>([
    [["real/in"], ["real/in"], "it would overwrite an input"],
    [["real/in"], ["new", "real/in"], "it would overwrite an input"],
    [["real/in"], ["./real//in"], "it would overwrite the input real/in;"],
    [["real/in"], ["linked/in"], "the input real/in"],
    [["linked/in"], ["real/in"], "the input linked/in"],
    [["real/in"], ["linked/../real/in"], "the input real/in"],
    [["real/in"], ["link to a link"], "the input real/in"],
    [["link to in"], ["second name of in"], "the input link to in"],
    [["real"], ["linked/new"], "the input real;"],
    [["."], ["real/new"], "the input .;"],
    [["real/to be made"], ["linked/to be made"], "the input real/to be made;"],
    [[], ["new", "new"], "it is used for two outputs"],
    [[], ["real/new", "linked/new"], "it is the same file as the output real/new"],
    [[], ["link to nothing", "real/new"], "the output link to nothing"],
    [[], ["real/old", "second", "linked/old"], "the output real/old"],
  ])("%j are read, %j written", (reads, writes, why) => {
    const before = everything();
    expect(claimOutputs({ reads, writes })).toEqual({
      ok: false,
      fault: { path: writes.at(-1), why: expect.stringContaining(why) },
    });
    expect(everything()).toEqual(before);
  });

  test("letter case and accents count as they do on the disk", () => {
    for (const writes of [
      ["new", "NEW"],
      ["real/old", "real/Old"],
      ["\u00e9", "e\u0301"],
    ]) {
      expect(claimOutputs({ reads: [], writes }).ok).toBe(!isFolding());
    }
    expect(claimOutputs({ reads: ["real/in"], writes: ["real/IN"] }).ok).toBe(!isFolding());
    expect(readdirSync(folder).filter((name) => name.startsWith("."))).toEqual([]);
  });
});

test.each<readonly [readonly string[], readonly string[]]>([
  [["real/in"], ["real/old", "real/new"]],
  [["real/in", "none"], ["new"]],
  [["/dev/null"], ["/dev/null", "/dev/null", "link to null"]],
  [["real"], ["reality"]],
])("%j are read, %j written: fine", (reads, writes) => {
  const outputs = claimOutputs({ reads, writes });
  if (!outputs.ok) throw new Error(outputs.fault.why);
  expect(
    outputs.write(writes.map((name) => ({ path: name, pieces: ["ne", "w"] }))),
  ).toBeUndefined();
  for (const name of writes) {
    expect(readFileSync(name, "utf8")).toBe(statSync(name).isFile() ? "new" : "");
  }
});

describe("outputs appear together or not at all", () => {
  const claimed = (...writes: readonly string[]) => {
    const outputs = claimOutputs({ reads: [], writes });
    if (!outputs.ok) throw new Error(outputs.fault.why);
    return outputs.write;
  };

  test.each([
    ["none/new", "no such file or directory"],
    ["real/in/new", "a component of the path is not a directory"],
    ["real", "it is a directory"],
    ["new/", "no such file or directory"],
    ["n".repeat(300), "the file name is too long"],
  ])("%s is refused before the work", (name, why) => {
    expect(claimOutputs({ reads: [], writes: ["new", name] })).toEqual({
      ok: false,
      fault: { path: name, why },
    });
  });

  test.each(["real/old", "new"])("beside %s, one that cannot be moved to its place", (first) => {
    const write = claimed(first, "second", "third");
    const before = everything();
    const pieces = (function* () {
      yield "text";
      // Somebody makes a folder there while the text is written.
      mkdirSync("second");
    })();
    const files = [
      { path: first, pieces: ["text"] },
      { path: "second", pieces },
      { path: "third", pieces: ["text"] },
    ];
    expect(write(files)).toEqual({ path: "second", why: "it is a directory" });
    rmSync("second", { recursive: true });
    expect(everything()).toEqual(before);
  });

  test("beside a device that takes no more", () => {
    const write = claimed("real/old", "/dev/full");
    const before = everything();
    expect(
      write([
        { path: "/dev/full", pieces: ["text"] },
        { path: "real/old", pieces: ["text"] },
      ]),
    ).toEqual({
      path: "/dev/full",
      why: "the disk is full",
    });
    expect(everything()).toEqual(before);
  });

  test("an output that has become a link to an input meanwhile", () => {
    const outputs = claimOutputs({ reads: ["real/in"], writes: ["new"] });
    symlinkSync("real/in", "new");
    expect(outputs.ok && outputs.write([{ path: "new", pieces: ["text"] }])).toMatchObject({
      path: "new",
    });
    expect(readFileSync("real/in", "utf8")).toBe("input");
  });
});

test("who may read a file may read what takes its place, and nobody else", () => {
  writeFileSync("secret", "old", { mode: 0o600 });
  const outputs = claimOutputs({ reads: [], writes: ["secret"] });
  expect(outputs.ok && outputs.write([{ path: "secret", pieces: ["new"] }])).toBeUndefined();
  expect(statSync("secret").mode & 0o777).toBe(0o600);
});
