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
  const schema = { name: "yichus.admission", schema: anyAdmissionSchema };
  return { run, admission: loadDocument(run, schema, location) };
}
