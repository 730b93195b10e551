import type { Run } from "@receipts/formats/engine/manifest.ts";
import { type Admission, anyAdmissionSchema } from "@receipts/formats/solver/admission.ts";
import { loadDocument } from "./outputs.ts";
import { getRun } from "./runs.ts";

/** Returns a run and the batch admission result among its outputs (`products`). Fails the build if there is none. */
export function loadAdmission(
  id: string,
  location?: string,
): { readonly run: Run; readonly admission: Admission } {
  const { run } = getRun(id, location);
  const schemaV2 = "yichus.admission/2";
  const isV2 = run.products.some((product) => product.schema === schemaV2);
  const name = isV2 ? schemaV2 : "yichus.admission/1";
  const schema = { name, schema: anyAdmissionSchema };
  return { run, admission: loadDocument(run, schema, location) };
}
