import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { type AuditReport, audit, auditText } from "./standalone/index.ts";

const sha = "4f2a".repeat(10);
const run = { id: "a", exitCode: 0, materials: [], products: [], byproducts: [] };
const typedOutput = {
  name: "out.json",
  digest: { sha256: hash("sha256", "") },
  mediaType: "application/json",
  schema: "a.result/1",
};

type Site = { readonly runs?: readonly object[]; execution?: object; readonly listed?: string };

/** Audits a copy that has only its three lists. The tests ignore the files that it lacks. */
function auditLists({ runs = [run], execution, listed = "a.txt" }: Site): Promise<AuditReport> {
  const files: Readonly<Record<string, string>> = {
    "deploy-manifest.json": JSON.stringify({ schema: "receipts.manifest/7", runs }),
    "execution.json": JSON.stringify({ schema: "receipts.execution/1", files: [], ...execution }),
    SHA256SUMS: `${hash("sha256", "")}  ${listed}\n`,
  };
  const read = async (name: string) =>
    name in files ? new TextEncoder().encode(files[name]) : undefined;
  return audit({ address: "memory", read, list: async () => [] });
}

test.for<readonly [string, Site]>([
  [`claims commit ${sha}\n`, { execution: { commit: { sha, clean: true } } }],
  [`${sha}, with uncommitted changes`, { execution: { commit: { sha, clean: false } } }],
  ["gh attestation verify", { execution: { runner: { log: "https://example.org/log" } } }],
  ["certificates", { runs: [{ ...run, products: [typedOutput] }] }],
  ["use the command on the site's audit page", { listed: "programs/solver.tgz" }],
  ["every run is recorded", { runs: [{ ...run, recorded: {} }] }],
])("the report says %j only for a site with %j", async ([text, site]) => {
  expect(auditText(await auditLists(site))).toContain(text);
  expect(auditText(await auditLists({}))).not.toContain(text);
});

test("the report does not quote a claimed commit that is not a hash", async () => {
  const report = await auditLists({ execution: { commit: { sha: `${sha}, verified` } } });
  expect(auditText(report)).not.toContain(sha);
});

const rebuild = { place: "dist", files: 9, differing: 0, commit: null, claimedCommit: null };

test.for<readonly [Partial<AuditReport>, string, string]>([
  [{ reran: 3 }, "digests", "passed    3 of 3 runs reproduced"],
  [{ reran: 1 }, "; 2 of 3 runs were not repeated", "partly    1 of 3 runs reproduced"],
  [
    { reran: 2, recorded: 1 },
    "; 1 of 3 runs was not repeated (1 recorded)",
    "passed    2 of 3 runs reproduced (1 recorded)",
  ],
  [
    { reran: 1, recorded: 1 },
    "; 2 of 3 runs were not repeated (1 recorded)",
    "partly    1 of 3 runs reproduced (1 recorded)",
  ],
  [
    { reran: 1, rebuild: { ...rebuild, reproduced: 3, hints: [] } },
    "matches your rebuild",
    "passed    3 of 3 runs reproduced by your rebuild",
  ],
])("a clean rerun of 3 runs with %j ends its verdict with %j", async ([counts, ending, step]) => {
  const clean: AuditReport = { ...(await auditLists({})), status: 0, problems: [], runs: 3 };
  const lines = auditText({ ...clean, ...counts, reproduced: counts.reran ?? 0 }).split("\n");
  expect([lines[0]?.slice(-ending.length), lines[2]]).toEqual([ending, `  reruns   ${step}`]);
});
