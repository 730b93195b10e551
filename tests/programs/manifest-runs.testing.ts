import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { expect } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import { getInheritedEnv } from "../support/repository-copy.ts";

const { runs } = decodeManifest(readFileSync(inRoot("deploy-manifest.json"), "utf8"));

/** Copies the manifest with its inputs and accepted outputs. The copy runs this checkout's programs. */
export function copyProject(): string {
  const directory = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-manifest-"));
  for (const name of ["deploy-manifest.json", "accepted", "content"])
    cpSync(inRoot(name), path.join(directory, name), { recursive: true });
  const config = JSON.stringify(pathToFileURL(inRoot("receipts.config.ts")));
  writeFileSync(path.join(directory, "receipts.config.mjs"), `export * from ${config};\n`);
  return directory;
}

export function rerun(cwd: string, selection: string) {
  const args = [inRoot("engine/receipts.mjs"), "rerun", selection];
  const options = { cwd, encoding: "utf8", env: getInheritedEnv() } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  return { status, output: stdout + stderr };
}

/** Reruns the runs whose IDs start with `prefix`, and asserts that they reproduce. */
export function expectToReproduce(prefix: string): void {
  const selected = runs.filter(({ id }) => id.startsWith(prefix));
  const executed = selected.filter(({ recorded }) => !recorded);
  expect(rerun(copyProject(), prefix)).toEqual({
    status: 0,
    output: expect.stringMatching(`${selected.length} runs?, ${executed.length} good`),
  });
}
