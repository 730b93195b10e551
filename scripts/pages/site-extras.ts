import { readFile } from "node:fs/promises";
import { documentSchemas } from "@receipts/formats/documents.ts";
import { renderJsonSchemas } from "@receipts/formats/json/published-schema.ts";
import type { ProjectFiles } from "receipts/publish/index.ts";
import { site } from "../../content/site.ts";
import { inRoot } from "../common/paths.ts";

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
  return {
    name: site.name,
    files: new Map([
      [pythonCheckerFile, await readFile(inRoot("scripts", "audit", pythonCheckerFile))],
      ...schemas,
      ...downloads,
    ]),
    // It depends on the publisher's browser, which a rebuild does not need.
    records: ["evidence/accessibility.json"],
    license: { name: "MIT License", url: "https://spdx.org/licenses/MIT" },
    packages: ["astro", "esbuild", "zod", "@electric-sql/pglite"],
  };
}
