import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { auditFurther } from "receipts/audit/index.ts";
import { auditText, folderPlace } from "receipts/audit/standalone/index.ts";
import { readManifest } from "receipts/runs/index.ts";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { publishCopy } from "../../engine/publishing/copy.testing.ts";
import { rerunOne } from "../../engine/runs/rerun-all.ts";
import { programsOf } from "../../engine/runs/starting/provided.ts";
import { provided } from "../../scripts/programs/provided.ts";
import { loadAcceptedExecution } from "../support/accepted-execution.ts";
import { namespaceError, pathWithBlockedBubblewrap } from "../support/blocked-bubblewrap.ts";

afterEach(() => vi.unstubAllEnvs());

const { manifest, text } = await readManifest();
const shopRun =
  manifest.runs.find(({ id }) => id === "race/shop/last-ticket") ?? expect.fail("no such run");
const programs = await programsOf([shopRun], provided);

async function rerunWithoutBubblewrap(run: typeof shopRun) {
  vi.stubEnv("PATH", pathWithBlockedBubblewrap());
  vi.stubEnv("RECEIPTS_DEPLOY", "1");
  const requirements = provided.requirements();
  onTestFinished(requirements.close);
  return rerunOne(run, { programs, requirements, text, twice: false });
}

test("where bubblewrap cannot create namespaces, the sample application's race gives the accepted bytes", async () => {
  const { judged: comparison, execution } = await rerunWithoutBubblewrap(shopRun);
  expect([comparison.verdict, comparison.findings, execution?.sandbox]).toEqual([
    "good",
    [],
    "none",
  ]);
});

test("where bubblewrap cannot create namespaces, the same race under another ID is not executed", async () => {
  const { judged: comparison, execution } = await rerunWithoutBubblewrap({
    ...shopRun,
    id: "race/other",
  });
  expect(execution).toBeUndefined();
  expect(comparison.findings[0]?.message).toContain(namespaceError);
});

test("an audit does not drop the sandbox for a published run that has a trusted ID", async () => {
  const directory = mkdtempSync(path.join(os.tmpdir(), "receipts-foreign-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const marker = path.join(directory, "executed");
  const command = ["node", "-e", `fs.writeFileSync(${JSON.stringify(marker)}, "")`] as const;
  const site = path.join(directory, "site");
  await publishCopy(site, [
    [{ ...shopRun, command: [...command] }, await loadAcceptedExecution(shopRun)],
  ]);
  vi.stubEnv("PATH", pathWithBlockedBubblewrap());
  const report = await auditFurther(await folderPlace(site), {
    provided,
    checks: [],
    rerun: true,
    digests: {},
    signatures: undefined,
    tell: () => undefined,
  });
  expect(() => readFileSync(marker)).toThrow("ENOENT");
  expect(auditText(report).replaceAll(/\s+/g, " ")).toContain(namespaceError);
});
