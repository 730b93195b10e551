import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { runExtendedAudit } from "receipts/audit/index.ts";
import { auditText, folderPlace } from "receipts/audit/standalone/index.ts";
import { type Execution, execute, readManifest, withDigests } from "receipts/runs/index.ts";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { publishCopy } from "../../engine/publish/copy.testing.ts";
import { inRoot } from "../common/paths.ts";
import { runtimeProvider } from "../programs/provider.ts";
import { createCertificateCheck } from "./certificates.ts";

// Audits a published copy of a real solver result, and then forged copies whose digests have been updated to match the
// forgery.

const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-rerun-test-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

// Bundling takes longer than an audit, so all copies share one bundle.
const programs = await runtimeProvider.programs(new Set(["yichus"]));
const bundledRuntime = { ...runtimeProvider, programs: async () => programs };

let manifestRun: Run;
let genuineExecution: Execution;

beforeAll(async () => {
  const { manifest } = await readManifest();
  const escrowRun = manifest.runs.find(({ id }) => id === "admission/escrow");
  const program = programs.get("yichus")?.program;
  if (escrowRun === undefined || program === undefined) throw new Error("no admission to publish");
  manifestRun = escrowRun;
  genuineExecution = await execute(manifestRun, program);
});

/** Publishes an execution as if it were genuine, and audits the copy as a user would. */
async function publishAndAudit(execution: Execution, modifyCopy?: (directory: string) => void) {
  const directory = mkdtempSync(path.join(scratch, "copy-"));
  const acceptedRun = { ...withDigests(manifestRun, execution), exitCode: execution.exitCode };
  await publishCopy(directory, [[acceptedRun, execution]]);
  modifyCopy?.(directory);
  const progressLines: string[] = [];
  const report = await runExtendedAudit(await folderPlace(directory), {
    provider: bundledRuntime,
    checks: [createCertificateCheck(bundledRuntime)],
    rerun: true,
    digests: {},
    signatures: undefined,
    log: (line) => progressLines.push(line),
  });
  return { directory, status: report.status, text: auditText(report), progressLines };
}

/** Replaces text in an execution's outputs (`products`) or inputs (`materials`). */
function tamperWith(
  execution: Execution,
  fileKind: "products" | "materials",
  pattern: RegExp,
  replacement: string,
) {
  const files = new Map(
    [...execution[fileKind]].map(([name, bytes]) => [
      name,
      Buffer.from(bytes.toString("utf8").replace(pattern, replacement)),
    ]),
  );
  return { ...execution, [fileKind]: files };
}

test("an untampered copy passes the audit, and the report does not list reruns or certificates as unchecked", async () => {
  const { directory, status, text, progressLines } = await publishAndAudit(genuineExecution);
  expect(text).toMatch(
    /^clean: .*\n.*; certificates verified\n {2}reruns +passed +1 of 1 run reproduced\n/,
  );
  expect(text).not.toMatch(/the certificates|--rerun/);
  expect(progressLines).toEqual(["reproduced admission/escrow"]);
  expect(status).toBe(0);
  expect(runAuditScript(directory)).toMatchObject({ status: 0 });
});

test("an audit with --rerun detects a forged output and reports its JSON pointer", async () => {
  const forged = tamperWith(genuineExecution, "products", /"searchBound": \d+/, '"searchBound": 1');
  const { status, text } = await publishAndAudit(forged);
  expect(text).toMatch(
    /other result: admission\/escrow rerun output differs from artifacts\/admission\/escrow\/admission\.json at byte \d+; \/searchBound: 1 → \d+\./,
  );
  expect(status).toBe(1);
});

test("an audit with --rerun detects an input that did not produce the published output", async () => {
  const forged = tamperWith(genuineExecution, "materials", /"amount": "(\d+)"/, '"amount": "1$1"');
  const { status, text } = await publishAndAudit(forged);
  expect(text).toContain("other result: admission/escrow rerun output differs from");
  expect(status).toBe(1);
});

test("the certificate check detects a wrong sum independently of the rerun", async () => {
  const forged = tamperWith(genuineExecution, "products", /"final": "(\d+)"/, '"final": "1$1"');
  const { status, text } = await publishAndAudit(forged);
  expect(text).toContain("wrong certificate: artifacts/admission/escrow/admission.json");
  expect(status).toBe(1);
});

test("the certificate check covers an observed run, whose outputs have no schema in the manifest", async () => {
  const declaredRun = manifestRun;
  onTestFinished(() => {
    manifestRun = declaredRun;
  });
  const products = declaredRun.products.map(({ schema: _, ...output }) => output);
  manifestRun = { ...declaredRun, products, observed: true };
  const forged = tamperWith(genuineExecution, "products", /"final": "(\d+)"/, '"final": "1$1"');
  const { text } = await publishAndAudit(forged);
  expect(text).toContain("wrong certificate: artifacts/admission/escrow/admission.json");
});

test("an audit with --rerun detects a different exit code and a different stdout", async () => {
  const { text } = await publishAndAudit({
    ...genuineExecution,
    exitCode: 1,
    stdout: Buffer.concat([genuineExecution.stdout, Buffer.from("more\n")]),
  });
  expect(text).toContain(
    "other result: admission/escrow exited with code 0 when rerun; the manifest expects 1.",
  );
  expect(text).toContain("rerun output differs from artifacts/admission/escrow/stdout.txt");
});

test("the audit reports a missing input and does not rerun the command that needs it", async () => {
  const { status, text } = await publishAndAudit(genuineExecution, (directory) =>
    rmSync(path.join(directory, "sources/content/demos/admission/batch-sample.json")),
  );
  expect(text).toContain("could not check: admission/escrow was not rerun");
  expect(text).toContain("missing: sources/content/demos/admission/batch-sample.json");
  expect(status).toBe(1);
});

test("the audit reports Windows line endings in the inputs, but no difference in the rerun results", async () => {
  const { status, text } = await publishAndAudit(genuineExecution, (directory) => {
    for (const name of ["batch-sample.json", "ledger.bosatsu"]) {
      const file = path.join(directory, "sources/content/demos/admission", name);
      writeFileSync(file, readFileSync(file, "utf8").replaceAll("\n", "\r\n"));
    }
  });
  expect(text).toContain("line endings: sources/content/demos/admission/ledger.bosatsu");
  expect(text).not.toContain("other result");
  expect(status).toBe(1);
});

test("audit exits with code 2 for a directory without a manifest, or without an argument", () => {
  const directory = path.join(scratch, "empty");
  mkdirSync(directory);
  const result = runAuditScript(directory);
  expect(result.stdout).toContain("deploy-manifest.json is missing");
  expect(result.status).toBe(2);
  expect(runAuditScript()).toMatchObject({ status: 2 });
});

test("the audit reports certificates and runs as unchecked when the manifest is malformed", async () => {
  const malformedRun = { ...manifestRun, requires: [7] };
  const bytes = Buffer.from(
    JSON.stringify({ schema: "receipts.manifest/1", runs: [malformedRun] }),
  );
  const { status, text } = await publishAndAudit(genuineExecution, (directory) =>
    writeFileSync(path.join(directory, "deploy-manifest.json"), bytes),
  );
  expect(text).toContain("could not check: deploy-manifest.json cannot be used");
  expect(text).toContain("- Whether the certificates inside the results are valid");
  expect(status).toBe(1);
});

/** Runs `npm run audit` as a user would. */
function runAuditScript(...args: readonly string[]) {
  return spawnSync(process.execPath, [inRoot("scripts", "audit.ts"), ...args], {
    encoding: "utf8",
    cwd: scratch,
  });
}
