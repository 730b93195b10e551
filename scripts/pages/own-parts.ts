import { readFile } from "node:fs/promises";
import { documentSchemas } from "@receipts/formats/documents.ts";
import { schemaTexts } from "@receipts/formats/json/published-schema.ts";
import { movedSources } from "@receipts/formats/site/moved-sources.ts";
import type { OwnParts } from "receipts/publishing/index.ts";
import { inRoot } from "../paths.ts";

/**
 * Returns what this site publishes beside its runs: schemas, the second opinion, and what a reader takes
 * home.
 */
export async function ownParts(takeHome: ReadonlyMap<string, Buffer>): Promise<OwnParts> {
  const opinion = "second_opinion.py";
  const schemas = [...schemaTexts(documentSchemas)].map(
    ([name, text]) => [name, Buffer.from(text)] as const,
  );
  const moved = [...movedSources].map(
    async ([from, to]) => [`sources/${from}`, await readFile(inRoot(to))] as const,
  );
  return {
    name: "Receipts",
    files: new Map([
      [opinion, await readFile(inRoot("scripts", "audit", opinion))],
      ...schemas,
      ...takeHome,
    ]),
    formerFiles: new Map(await Promise.all(moved)),
    packages: ["astro", "esbuild", "zod", "@electric-sql/pglite"],
  };
}
