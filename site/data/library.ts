import { type PackageReference, referenceSchema } from "@receipts/formats/solver/reference.ts";
import { loadDocument } from "./outputs.ts";
import { getRun } from "./runs.ts";

/** The run that describes the packages. Each package in its command gets a page. */
export const libraryRun = "language/library";

/** Returns what each package of the library exports, in the order of the run's command. */
export function loadLibraryPackages(): readonly PackageReference[] {
  const schema = { name: "yichus.reference/1", schema: referenceSchema };
  return loadDocument(getRun(libraryRun).run, schema).packages;
}
