import { mkdtemp, readFile, rm } from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { siteAuditPrograms } from "@receipts/formats/site/downloads.ts";
import { getNpmRequirements } from "@receipts/formats/site/run-requirements.ts";
import { inRoot } from "../common/paths.ts";
import { createArchive } from "../pack/archive.ts";
import { bundleEngine, oldestNode } from "../pack/engine-bundle.ts";
import { readPackageJson } from "../pack/npm-package.ts";
import { readDirectoryFiles } from "../pack/read-directory.ts";
import { renderThirdPartyNotice } from "../pack/third-party.ts";
import { bundleProgram } from "../programs/bundle.ts";
import { readPackageFiles } from "../servers/npm-packages.ts";

/**
 * Packs `site-audit.ts` as an npm archive. It includes everything that the runs need apart from yichus and evenly: the
 * other programs of this repository, and the npm packages that the runs require.
 */
export async function packSiteAudit(runs: readonly Run[]): Promise<Buffer> {
  const { version, license } = readPackageJson("engine");
  const manifest = {
    name: "site-audit",
    version,
    license,
    private: true,
    type: "module",
    engines: { node: `>=${oldestNode}` },
    bin: { "site-audit": "bin/site-audit.mjs" },
  };
  const staging = await mkdtemp(path.join(os.tmpdir(), "receipts-site-audit-"));
  try {
    const [engine, ...programInputs] = await Promise.all([
      bundleEngine({ "site-audit": "scripts/take-home/site-audit.mjs" }),
      ...siteAuditPrograms.map((name) => bundleProgram(name, staging)),
    ]);
    const packages = readPackageFiles(runs.flatMap(getNpmRequirements), inRoot("node_modules"));
    return await createArchive(
      new Map<string, Uint8Array>([
        ["package.json", Buffer.from(`${JSON.stringify(manifest, null, 2)}\n`)],
        ["LICENSE", await readFile(inRoot("LICENSE"))],
        [
          "THIRD-PARTY.txt",
          Buffer.from(renderThirdPartyNotice([...engine.inputs, ...programInputs.flat()])),
        ],
        ...(await readDirectoryFiles(staging, "bin")),
        ...[...engine.files].map(([name, bytes]) => [`bin/${name}`, bytes] as const),
        ...[...packages].map(([name, bytes]) => [`packages/${name}`, bytes] as const),
      ]),
    );
  } finally {
    await rm(staging, { recursive: true, force: true });
  }
}
