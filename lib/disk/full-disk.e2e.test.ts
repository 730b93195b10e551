import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, test } from "vitest";
import { createTemporaryDirectory } from "./cleanup-on-exit.ts";
import { claimOutputs } from "./outputs.ts";

test("no file is changed when writing another output to /dev/full fails", () => {
  const directory = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-outputs-"));
  const old = path.join(directory, "old");
  writeFileSync(old, "an older output");
  const outputs = claimOutputs({ reads: [], writes: [old, "/dev/full"] });
  const files = ["/dev/full", old].map((name) => ({ path: name, chunks: ["text"] }));
  expect(outputs.ok && outputs.value(files)).toEqual({
    path: "/dev/full",
    reason: "the disk is full",
  });
  expect(readdirSync(directory)).toEqual(["old"]);
  expect(readFileSync(old, "utf8")).toBe("an older output");
});
