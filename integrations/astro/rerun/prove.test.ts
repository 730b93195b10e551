import { tmpdir } from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import type { Job } from "@receipts/formats/site/browser-job.ts";
import { expect, test } from "vitest";
import { bundleRerun } from "./bundle.ts";
import { findProblem } from "./prove.ts";

test("the proof accepts a script only if it prints the published output", async () => {
  const prover = {
    runtime: (await bundleRerun()).files.runtime,
    cacheDirectory: createTemporaryDirectory(path.join(tmpdir(), "prove-")),
  };
  const files: Job["files"] = [["main.mjs", Buffer.from("console.log(6 * 7);")]];
  const job = { args: ["main.mjs"], directory: ".", environment: {}, files };
  const check = (stdout: string) =>
    findProblem(prover, job, {
      exitCode: 0,
      outputs: new Map([["stdout.txt", Buffer.from(stdout)]]),
    });
  expect(await check("42\n")).toBeUndefined();
  expect(await check("43\n")).toContain("line 1 of stdout.txt");
});
