import { buildersSchema } from "@receipts/formats/engine/builders.ts";
import { deployDiffSchema } from "@receipts/formats/engine/deploy-diff.ts";
import { executionSchema } from "@receipts/formats/engine/execution.ts";
import { historySchema } from "@receipts/formats/engine/history.ts";
import {
  firstManifestSchema,
  type Manifest,
  secondManifestSchema,
  thirdManifestSchema,
} from "@receipts/formats/engine/manifest.ts";
import { rerunReportSchema } from "@receipts/formats/engine/rerun-report.ts";
import { byName, schemaTexts } from "@receipts/formats/json/published-schema.ts";

const manifestSchemas = {
  "receipts.manifest/1": firstManifestSchema,
  "receipts.manifest/2": secondManifestSchema,
  "receipts.manifest/3": thirdManifestSchema,
};

/** Returns the schemas of the documents that every published folder holds, as text by path. */
export function ownSchemas({ schema }: Manifest): ReadonlyMap<string, string> {
  return schemaTexts(
    byName([
      buildersSchema,
      deployDiffSchema,
      executionSchema,
      historySchema,
      manifestSchemas[schema],
      rerunReportSchema,
    ]),
  );
}
