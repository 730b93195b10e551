import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { runExtendedAudit } from "receipts/audit/index.ts";
import { auditText, folderPlace } from "receipts/audit/standalone/index.ts";
import { readManifest } from "receipts/runs/index.ts";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { publishCopy } from "../../engine/publish/copy.testing.ts";
import { executeAndCompare } from "../../engine/runs/pipeline.testing.ts";
import { loadPrograms } from "../../engine/runs/programs/provider.ts";
import { runtimeProvider } from "../../scripts/programs/provider.ts";
import { loadAcceptedExecution } from "../support/accepted-execution.ts";
import { createPathWithBlockedBubblewrap, namespaceError } from "../support/blocked-bubblewrap.ts";
import { includesNightly } from "../support/nightly.ts";

afterEach(() => vi.unstubAllEnvs());

const { manifest, text: manifestText } = await readManifest();
const shopRun =
  manifest.runs.find(({ id }) => id === "race/shop/last-ticket") ?? expect.fail("no such run");
/** `provided` supplies this repository's programs and the services that runs require, such as PostgreSQL. */
const programs = await loadPrograms([shopRun], runtimeProvider);

async function rerunWithoutBubblewrap(run: typeof shopRun) {
  vi.stubEnv("PATH", createPathWithBlockedBubblewrap());
  vi.stubEnv("RECEIPTS_DEPLOY", "1");
  const requirements = runtimeProvider.requirements();
  onTestFinished(requirements.close);
  return executeAndCompare(run, { programs, requirements }, manifestText);
}

test("when bubblewrap cannot create namespaces, the sample application's race runs unsandboxed and finds the first failure", async () => {
  const { execution } = await rerunWithoutBubblewrap({
    ...shopRun,
    command: [...shopRun.command, "--first"],
  });
  expect([execution?.sandbox, execution?.exitCode]).toEqual(["none", 1]);
  expect(String(execution?.stdout)).toContain("rule failed");
  expect(String(execution?.stderr)).toBe("");
});

if (includesNightly)
  test("when bubblewrap cannot create namespaces, the sample application's race runs unsandboxed and reproduces its accepted outputs", async () => {
    const { comparison, execution } = await rerunWithoutBubblewrap(shopRun);
    // The verdict `good` means that the outputs match, and `findings` lists any differences or errors.
    expect([comparison.verdict, comparison.findings, execution?.sandbox]).toEqual([
      "good",
      [],
      "none",
    ]);
  });

test("when bubblewrap cannot create namespaces, the sample application's race is not executed under an untrusted run ID", async () => {
  const { comparison, execution } = await rerunWithoutBubblewrap({
    ...shopRun,
    id: "race/other",
  });
  expect(execution).toBeUndefined();
  expect(comparison.findings[0]?.message).toContain(namespaceError);
});

test("an audit requires the sandbox for a published run, even if its ID is one that the build may run unsandboxed", async () => {
  const directory = mkdtempSync(path.join(os.tmpdir(), "receipts-foreign-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const marker = path.join(directory, "executed");
  const command = ["node", "-e", `fs.writeFileSync(${JSON.stringify(marker)}, "")`] as const;
  const site = path.join(directory, "site");
  await publishCopy(site, [
    [{ ...shopRun, command: [...command] }, await loadAcceptedExecution(shopRun)],
  ]);
  vi.stubEnv("PATH", createPathWithBlockedBubblewrap());
  const report = await runExtendedAudit(await folderPlace(site), {
    provider: runtimeProvider,
    checks: [],
    rerun: true,
    digests: {},
    signatures: undefined,
    log: () => undefined,
  });
  expect(() => readFileSync(marker)).toThrow("ENOENT");
  expect(auditText(report).replaceAll(/\s+/g, " ")).toContain(namespaceError);
});
