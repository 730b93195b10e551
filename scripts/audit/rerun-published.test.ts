import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { auditFurther } from "receipts/audit/index.ts";
import { auditText, folderPlace } from "receipts/audit/standalone/index.ts";
import { type Execution, execute, readManifest, rowOf } from "receipts/runs/index.ts";
import { afterAll, beforeAll, expect, test } from "vitest";
import { publishCopy } from "../../engine/publishing/copy.testing.ts";
import { inRoot } from "../paths.ts";
import { provided } from "../programs/provided.ts";
import { certificateCheck } from "./certificates.ts";

// The real solver over the real sample; then copies that were forged whole, digests and all.

const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-rerun-test-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

// Bundling takes longer than an audit, so all copies share one bundle.
const programs = await provided.programs(new Set(["yichus"]));
const bundled = { ...provided, programs: async () => programs };

let planned: Run;
let honest: Execution;

beforeAll(async () => {
  const { manifest } = await readManifest();
  const found = manifest.runs.find(({ id }) => id === "admission/escrow");
  const program = programs.get("yichus")?.program;
  if (found === undefined || program === undefined) throw new Error("no admission to publish");
  planned = found;
  honest = await execute(planned, program);
});

/** Publishes an execution as if it had happened, and audits that copy as a person does. */
async function auditOf(execution: Execution, after?: (folder: string) => void) {
  const folder = mkdtempSync(path.join(scratch, "copy-"));
  const row = { ...rowOf(planned, execution), exitCode: execution.exitCode };
  await publishCopy(folder, [[row, execution]]);
  after?.(folder);
  const told: string[] = [];
  const report = await auditFurther(await folderPlace(folder), {
    provided: bundled,
    checks: [certificateCheck(bundled)],
    rerun: true,
    digests: {},
    signatures: undefined,
    tell: (line) => told.push(line),
  });
  return { folder, status: report.status, text: auditText(report), told };
}

function altered(execution: Execution, part: "products" | "materials", from: RegExp, to: string) {
  const files = new Map(
    [...execution[part]].map(([name, bytes]) => [
      name,
      Buffer.from(bytes.toString("utf8").replace(from, to)),
    ]),
  );
  return { ...execution, [part]: files };
}

test("an honest copy is clean, and rerun and certificates are no longer among the unchecked", async () => {
  const { folder, status, text, told } = await auditOf(honest);
  expect(text).toMatch(/\nclean: .*\nreran 1 of 1\n$/);
  expect(text).not.toMatch(/certificates|--rerun/);
  expect(told).toEqual(["same     admission/escrow"]);
  expect(status).toBe(0);
  expect(audit(folder)).toMatchObject({ status: 0 });
});

test("a result that no run gives is found by the rerun, with its place", async () => {
  const forged = altered(honest, "products", /"searchBound": \d+/, '"searchBound": 1');
  const { status, text } = await auditOf(forged);
  expect(text).toMatch(
    /other result: admission\/escrow rerun output differs from artifacts\/admission\/escrow\/admission\.json at byte \d+; \/searchBound: 1 → \d+\./,
  );
  expect(status).toBe(1);
});

test("a source that did not give the result is found by the rerun", async () => {
  const forged = altered(honest, "materials", /"amount": "(\d+)"/, '"amount": "1$1"');
  const { status, text } = await auditOf(forged);
  expect(text).toContain("other result: admission/escrow rerun output differs from");
  expect(status).toBe(1);
});

test("a sum that does not come out is found by the certificate, without a rerun too", async () => {
  const forged = altered(honest, "products", /"final": "(\d+)"/, '"final": "1$1"');
  const { status, text } = await auditOf(forged);
  expect(text).toContain("wrong certificate: artifacts/admission/escrow/admission.json");
  expect(status).toBe(1);
});

test("another exit status, or another output, is found by the rerun", async () => {
  const { text } = await auditOf({
    ...honest,
    exitCode: 1,
    stdout: Buffer.concat([honest.stdout, Buffer.from("more\n")]),
  });
  expect(text).toContain(
    "other result: admission/escrow exited with code 0 when rerun; the manifest expects 1.",
  );
  expect(text).toContain("rerun output differs from artifacts/admission/escrow/stdout.txt");
});

test("a source that is missing leaves the run without a verdict, beside the missing file", async () => {
  const { status, text } = await auditOf(honest, (folder) =>
    rmSync(path.join(folder, "sources/content/demos/admission/batch-sample.json")),
  );
  expect(text).toContain("could not check: admission/escrow was not rerun");
  expect(text).toContain("missing: sources/content/demos/admission/batch-sample.json");
  expect(status).toBe(1);
});

test("a copy with Windows line endings gives the same results from its sources", async () => {
  const { status, text } = await auditOf(honest, (folder) => {
    for (const name of ["batch-sample.json", "ledger.bosatsu"]) {
      const file = path.join(folder, "sources/content/demos/admission", name);
      writeFileSync(file, readFileSync(file, "utf8").replaceAll("\n", "\r\n"));
    }
  });
  expect(text).toContain("line endings: sources/content/demos/admission/ledger.bosatsu");
  expect(text).not.toContain("other result");
  expect(status).toBe(1);
});

test("a folder without a manifest is not audited, nor is nothing at all", () => {
  const folder = path.join(scratch, "empty");
  mkdirSync(folder);
  const ended = audit(folder);
  expect(ended.stdout).toContain("deploy-manifest.json is missing");
  expect(ended.status).toBe(2);
  expect(audit()).toMatchObject({ status: 2 });
});

test("a manifest that this checkout cannot read leaves certificates and runs unchecked", async () => {
  const odd = { ...planned, requires: [7] };
  const bytes = Buffer.from(JSON.stringify({ schema: "receipts.manifest/1", runs: [odd] }));
  const { status, text } = await auditOf(honest, (folder) =>
    writeFileSync(path.join(folder, "deploy-manifest.json"), bytes),
  );
  expect(text).toContain("could not check: deploy-manifest.json cannot be used");
  expect(text).toContain("- Whether the certificates inside the results are valid");
  expect(status).toBe(1);
});

/** `npm run audit` as a person starts it. */
function audit(...args: readonly string[]) {
  return spawnSync(process.execPath, [inRoot("scripts", "audit.ts"), ...args], {
    encoding: "utf8",
    cwd: scratch,
  });
}
