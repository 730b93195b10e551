import path from "node:path";
import { z } from "zod";
import { allowedSkips, type Machine } from "./allowed-skips.ts";

/** The part of Vitest's JSON report that is counted. */
export const reportSchema = z.object({
  success: z.boolean(),
  testResults: z.array(
    z.object({
      /** The absolute path of the test file. */
      name: z.string(),
      status: z.string(),
      assertionResults: z.array(z.object({ fullName: z.string(), status: z.string() })),
    }),
  ),
});

export type Report = z.output<typeof reportSchema>;

export type Tally = {
  /** One message for each skip that counts as a failure. */
  readonly unlistedSkips: readonly string[];
  /** The closing line, such as `7 passed, 0 failed, 1 skipped`. */
  readonly line: string;
};

/**
 * Returns whether unlisted skips fail this run. They do in CI, unless the arguments select tests by title or
 * line: Vitest reports all other tests as skipped then.
 */
export function forbidsSkips(environment: NodeJS.ProcessEnv, args: readonly string[]): boolean {
  const selectsTests = args.some((arg) => /^(-t|--testNamePattern)(=|$)|\.ts:\d+$/.test(arg));
  return environment["CI"] !== undefined && !selectsTests;
}

/** Counts the tests of all reports. Given a machine, counts each skip that is not allowed on it as a failure. */
export function tally(reports: readonly Report[], root: string, strictOn?: Machine): Tally {
  const tests = reports.flatMap((report) => testsOf(report, root));
  const count = (status: string) => tests.filter((test) => test.status === status).length;
  const skipped = tests.filter(({ status }) => status !== "passed" && status !== "failed");
  const unlisted = skipped.filter((test) => strictOn !== undefined && !isAllowed(test, strictOn));
  const counts = [`${count("passed")} passed`, `${count("failed") + unlisted.length} failed`];
  if (skipped.length > unlisted.length) counts.push(`${skipped.length - unlisted.length} skipped`);
  return {
    unlistedSkips: unlisted.map(
      ({ file, title }) =>
        `${file}: "${title}" was skipped in CI. Make it run, or list it in scripts/allowed-skips.ts.`,
    ),
    line: counts.join(", "),
  };
}

type Test = { readonly file: string; readonly title: string; readonly status: string };

function testsOf({ testResults }: Report, root: string): readonly Test[] {
  return testResults.flatMap(({ name, status, assertionResults }) => {
    const file = path.relative(root, name);
    if (assertionResults.length > 0) {
      return assertionResults.map((test) => ({ file, title: test.fullName, status: test.status }));
    }
    // The file could not be loaded, or it skipped a block before declaring any test.
    return [{ file, title: "the whole file", status: status === "failed" ? status : "skipped" }];
  });
}

function isAllowed(test: Test, machine: Machine): boolean {
  return allowedSkips.some(
    ({ file, title, when }) =>
      test.status === "skipped" &&
      file === test.file &&
      title.test(test.title) &&
      (when?.(machine) ?? true),
  );
}
