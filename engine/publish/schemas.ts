import { buildersSchema } from "@receipts/formats/engine/builders.ts";
import { deployDiffSchema } from "@receipts/formats/engine/deploy-diff.ts";
import { executionSchema } from "@receipts/formats/engine/execution.ts";
import { historySchema } from "@receipts/formats/engine/history.ts";
import type { Manifest } from "@receipts/formats/engine/manifest.ts";
import {
  manifestV1Schema,
  manifestV2Schema,
  manifestV3Schema,
  manifestV4Schema,
  manifestV5Schema,
  manifestV6Schema,
  manifestV7Schema,
} from "@receipts/formats/engine/manifest-versions.ts";
import { rerunReportSchema } from "@receipts/formats/engine/rerun-report.ts";
import { indexSchemasByName, renderJsonSchemas } from "@receipts/formats/json/published-schema.ts";

const manifestSchemas = {
  "receipts.manifest/1": manifestV1Schema,
  "receipts.manifest/2": manifestV2Schema,
  "receipts.manifest/3": manifestV3Schema,
  "receipts.manifest/4": manifestV4Schema,
  "receipts.manifest/5": manifestV5Schema,
  "receipts.manifest/6": manifestV6Schema,
  "receipts.manifest/7": manifestV7Schema,
};

/** Returns the JSON Schemas of the documents in every published copy, by path. */
export function renderEngineSchemas({ schema }: Manifest): ReadonlyMap<string, string> {
  return renderJsonSchemas(
    indexSchemasByName([
      buildersSchema,
      deployDiffSchema,
      executionSchema,
      historySchema,
      manifestSchemas[schema],
      rerunReportSchema,
    ]),
  );
}
