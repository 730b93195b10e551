import * as z from "zod/mini";
import { encodeWith } from "../json/encode-with.ts";
import { countSchema } from "./solver-values.ts";

const failureSchema = z.strictObject({
  /** The names of the suites around the assertion, outermost first. */
  suites: z.array(z.string()),
  message: z.string(),
});

/** Suites are listed depth first. */
const suiteSchema = z.strictObject({
  depth: countSchema,
  name: z.string(),
  /** The number of passing assertions in the suite, including its nested suites. */
  passed: countSchema,
  failed: countSchema,
});

/** The results of `yichus test`, with the packages in code-unit order. */
export const testsSchema = z.strictObject({
  schema: z.literal("yichus.tests/1"),
  passed: countSchema,
  failed: countSchema,
  packages: z.array(
    z.strictObject({
      package: z.string(),
      passed: countSchema,
      failed: countSchema,
      suites: z.array(suiteSchema),
      failures: z.array(failureSchema),
    }),
  ),
  /** Packages that have no tests. */
  untested: z.array(z.string()),
});

export type TestsReport = z.output<typeof testsSchema>;

export function encodeTests(tests: TestsReport): string {
  return encodeWith(testsSchema, tests);
}
