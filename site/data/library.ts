import { type PackageReference, referenceSchema } from "@receipts/formats/solver/reference.ts";
import { loadDocument } from "./outputs.ts";
import { getRun } from "./runs.ts";

/**
 * The id of the run that generates the reference for the Bosatsu library. Each package that its command lists gets a
 * page.
 */
export const libraryRunId = "language/library";

/** Returns what each package of the library exports, in the order of the run's command. */
export function loadLibraryPackages(): readonly PackageReference[] {
  const schema = { name: "yichus.reference/1", schema: referenceSchema };
  return loadDocument(getRun(libraryRunId).run, schema).packages;
}
