import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import { getInheritedEnv } from "../support/repository-copy.ts";

const { runs } = decodeManifest(readFileSync(inRoot("deploy-manifest.json"), "utf8"));

/** Copies the manifest with its inputs and accepted outputs. The copy runs this checkout's programs. */
function copyProject(): string {
  const directory = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-manifest-"));
  for (const name of ["deploy-manifest.json", "accepted", "content/demos"])
    cpSync(inRoot(name), path.join(directory, name), { recursive: true });
  const config = JSON.stringify(pathToFileURL(inRoot("receipts.config.ts")));
  writeFileSync(path.join(directory, "receipts.config.mjs"), `export * from ${config};\n`);
  return directory;
}

function rerun(cwd: string, selection: string) {
  const args = [inRoot("engine/receipts.mjs"), "rerun", selection];
  const options = { cwd, encoding: "utf8", env: getInheritedEnv() } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  return { status, output: stdout + stderr };
}

test.for(["admission/", "ledger/"])("the manifest's runs under %s reproduce", (prefix) => {
  const selected = runs.filter(({ id }) => id.startsWith(prefix));
  const executed = selected.filter(({ recorded }) => !recorded);
  expect(rerun(copyProject(), prefix)).toEqual({
    status: 0,
    output: expect.stringContaining(`${selected.length} runs, ${executed.length} good`),
  });
});

test.for([
  ["admission/escrow", "content/demos/admission/batch-sample.json", /"amount": "?\d+/g],
  ["ledger/verify-clean", "content/demos/ledger/kyoto/events.json", /"minor": "3200000/g],
] as const)("%s fails after an amount in %s changes", ([id, input, amount]) => {
  const directory = copyProject();
  const file = path.join(directory, input);
  writeFileSync(file, readFileSync(file, "utf8").replace(amount, "$&0"));
  const { status, output } = rerun(directory, id);
  expect(output).toContain(`input ${input} differs from the accepted version`);
  expect(output).toMatch(/output \S+\.json changed/);
  expect(status).toBe(1);
});
