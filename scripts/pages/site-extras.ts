import { readFile } from "node:fs/promises";
import { documentSchemas } from "@receipts/formats/documents.ts";
import { renderJsonSchemas } from "@receipts/formats/json/published-schema.ts";
import { addVersion } from "@receipts/formats/site/downloads.ts";
import { formerVersions } from "@receipts/formats/site/former-downloads.ts";
import { movedSources } from "@receipts/formats/site/moved-sources.ts";
import type { ProjectFiles } from "receipts/publish/index.ts";
import { inRoot } from "../common/paths.ts";

/** Returns the copies of the packages under their old names. */
export function listFormerDownloads(
  downloads: ReadonlyMap<string, Buffer>,
): readonly (readonly [name: string, bytes: Buffer])[] {
  const packages = [...downloads].filter(([name]) => name.startsWith("programs/"));
  return formerVersions.flatMap((version) =>
    packages.map(([name, bytes]) => [addVersion(name, version), bytes] as const),
  );
}

/**
 * Returns the files that this site publishes in addition to its run results: the JSON Schemas, the downloads, and
 * `second_opinion.py`, a Python script that independently recomputes the results.
 */
export async function collectSiteExtras(
  downloads: ReadonlyMap<string, Buffer>,
): Promise<ProjectFiles> {
  const pythonCheckerFile = "second_opinion.py";
  const schemas = [...renderJsonSchemas(documentSchemas)].map(
    ([name, text]) => [name, Buffer.from(text)] as const,
  );
  const movedSourceFiles = [...movedSources].map(
    async ([formerPath, currentPath]) =>
      [`sources/${formerPath}`, await readFile(inRoot(currentPath))] as const,
  );
  return {
    name: "Receipts",
    files: new Map([
      [pythonCheckerFile, await readFile(inRoot("scripts", "audit", pythonCheckerFile))],
      ...schemas,
      ...downloads,
      ...listFormerDownloads(downloads),
    ]),
    formerFiles: new Map(await Promise.all(movedSourceFiles)),
    // It depends on the publisher's browser, which a rebuild does not need.
    records: ["evidence/accessibility.json"],
    packages: ["astro", "esbuild", "zod", "@electric-sql/pglite"],
  };
}
