import { readFile } from "node:fs/promises";
import { documentSchemas } from "@receipts/formats/documents.ts";
import { renderJsonSchemas } from "@receipts/formats/json/published-schema.ts";
import { movedSources } from "@receipts/formats/site/moved-sources.ts";
import { getProgramPath } from "@receipts/formats/site/take-home.ts";
import type { OwnParts } from "receipts/publishing/index.ts";
import type { NpmPackage } from "../pack/npm-package.ts";
import { inRoot } from "../paths.ts";

/** The versions in the download URLs of earlier releases. Those URLs serve the current packages. */
const formerVersions = ["0.1.0"];

/** Returns the files that this site publishes besides its runs: schemas, `second_opinion.py` and the downloads. */
export async function collectSiteExtras(
  takeHome: ReadonlyMap<string, Buffer>,
  packages: readonly NpmPackage[] = [],
): Promise<OwnParts> {
  const secondOpinionFile = "second_opinion.py";
  const schemas = [...renderJsonSchemas(documentSchemas)].map(
    ([name, text]) => [name, Buffer.from(text)] as const,
  );
  const movedSourceFiles = [...movedSources].map(
    async ([from, to]) => [`sources/${from}`, await readFile(inRoot(to))] as const,
  );
  const formerDownloads = formerVersions.flatMap((version) =>
    packages.map(({ name, bytes }) => [getProgramPath(name, version), bytes] as const),
  );
  return {
    name: "Receipts",
    files: new Map([
      [secondOpinionFile, await readFile(inRoot("scripts", "audit", secondOpinionFile))],
      ...schemas,
      ...takeHome,
      ...formerDownloads,
    ]),
    formerFiles: new Map(await Promise.all(movedSourceFiles)),
    packages: ["astro", "esbuild", "zod", "@electric-sql/pglite"],
  };
}
