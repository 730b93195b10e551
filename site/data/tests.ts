import { type TestsReport, testsSchema } from "@receipts/formats/solver/tests-report.ts";
import { loadDocument } from "./outputs.ts";
import { getRun } from "./runs.ts";

/** Loads the results of a `yichus test` run. Fails the build for any other kind of run. */
export function loadTestResults(id: string, location?: string): TestsReport {
  const schema = { name: "yichus.tests/1", schema: testsSchema };
  return loadDocument(getRun(id, location).run, schema, location);
}
