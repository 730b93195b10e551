import { buildersSchema } from "@receipts/formats/engine/builders.ts";
import { deployDiffSchema } from "@receipts/formats/engine/deploy-diff.ts";
import { executionSchema } from "@receipts/formats/engine/execution.ts";
import { historySchema } from "@receipts/formats/engine/history.ts";
import type { Manifest } from "@receipts/formats/engine/manifest.ts";
import { currentManifestSchema } from "@receipts/formats/engine/manifest-versions.ts";
import { rerunReportSchema } from "@receipts/formats/engine/rerun-report.ts";
import { indexSchemasByName, renderJsonSchemas } from "@receipts/formats/json/published-schema.ts";
import * as z from "zod";

/** Returns the JSON Schemas of the documents in every published copy, by path. */
export function renderEngineSchemas({ schema }: Manifest): ReadonlyMap<string, string> {
  return renderJsonSchemas(
    indexSchemasByName([
      buildersSchema,
      deployDiffSchema,
      executionSchema,
      historySchema,
      currentManifestSchema.extend({ schema: z.literal(schema) }),
      rerunReportSchema,
    ]),
  );
}
