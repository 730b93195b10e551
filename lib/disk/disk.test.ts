import {
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { describeFsError } from "./fs-error.ts";
import { fileBytesMax, readBytes } from "./read.ts";
import { writeFileAtomic } from "./write.ts";

let directory = "";
beforeEach(() => {
  directory = mkdtempSync(path.join(os.tmpdir(), "receipts-disk-"));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

const resolvePath = (name: string) => path.join(directory, name);

describe("readBytes", () => {
  test.each<readonly [string, () => void, string]>([
    ["a missing file", () => undefined, "no such file or directory"],
    ["a directory", () => mkdirSync(resolvePath("a")), "it is a directory"],
    [
      "a symbolic link to itself",
      () => symlinkSync("a", resolvePath("a")),
      "too many levels of symbolic links",
    ],
    [
      "a file one byte over the size limit",
      () => {
        writeFileSync(resolvePath("a"), "");
        truncateSync(resolvePath("a"), fileBytesMax + 1);
      },
      `larger than ${fileBytesMax} bytes`,
    ],
  ])("fails with a reason for %s", (_, createFile, reason) => {
    createFile();
    const result = readBytes(resolvePath("a"));
    expect(result).toEqual({ ok: false, error: expect.stringContaining(reason) });
  });

  test("stops reading an endless device at the size limit", () => {
    const result = readBytes("/dev/zero");
    expect(result).toEqual({ ok: false, error: `it is larger than ${fileBytesMax} bytes` });
  });
});

describe("writeFileAtomic", () => {
  test("replaces the old contents and leaves no temporary file", () => {
    writeFileSync(resolvePath("a"), "a longer old text");
    expect(writeFileAtomic(resolvePath("a"), ["n", "ew"])).toBeUndefined();
    expect(readFileSync(resolvePath("a"), "utf8")).toBe("new");
    expect(readdirSync(directory)).toEqual(["a"]);
  });

  test("keeps the old contents and leaves no temporary file when producing the text throws", () => {
    writeFileSync(resolvePath("a"), "old");
    const generateChunks = function* () {
      yield "ne";
      throw new Error("no more");
    };
    expect(() => writeFileAtomic(resolvePath("a"), generateChunks())).toThrow("no more");
    expect(readFileSync(resolvePath("a"), "utf8")).toBe("old");
    expect(readdirSync(directory)).toEqual(["a"]);
  });

  test("writes to the target of a symbolic link and keeps the link", () => {
    writeFileSync(resolvePath("target"), "old");
    symlinkSync("target", resolvePath("link"));
    expect(writeFileAtomic(resolvePath("link"), ["new"])).toBeUndefined();
    expect(lstatSync(resolvePath("link")).isSymbolicLink()).toBe(true);
    expect(readFileSync(resolvePath("target"), "utf8")).toBe("new");
  });

  test("writes to a device without replacing it", () => {
    expect(writeFileAtomic("/dev/null", ["gone"])).toBeUndefined();
    expect(lstatSync("/dev/null").isCharacterDevice()).toBe(true);
  });

  test.each<readonly [string, () => string, string]>([
    ["in a missing directory", () => resolvePath("no/a"), "no such file or directory"],
    ["below a regular file", () => path.join(import.meta.filename, "a"), "not a directory"],
    ["that is a directory", () => directory, "it is a directory"],
    ["whose name is too long", () => resolvePath("n".repeat(300)), "the file name is too long"],
  ])("fails with a reason and leaves no file for a path %s", (_, getPath, reason) => {
    expect(writeFileAtomic(getPath(), ["text"])).toContain(reason);
    expect(readdirSync(directory)).toEqual([]);
  });
});

test("describeFsError rethrows an error that does not come from the file system", () => {
  expect(() => describeFsError(new RangeError("too deep"))).toThrow("too deep");
});
