import type { Run } from "@receipts/formats/engine/manifest.ts";
import { type Admission, anyAdmissionSchema } from "@receipts/formats/solver/admission.ts";
import { documentOf } from "./products.ts";
import { runNamed } from "./runs.ts";

/** Returns a run and the admission that it wrote. Stops the build if it wrote none. */
export function admissionOf(
  id: string,
  where?: string,
): { readonly run: Run; readonly admission: Admission } {
  const { run } = runNamed(id, where);
  const newer = "yichus.admission/2";
  const isNewer = run.products.some((product) => product.schema === newer);
  const name = isNewer ? newer : "yichus.admission/1";
  const schema = { name, schema: anyAdmissionSchema };
  return { run, admission: documentOf(run, schema, where) };
}
