import path from "node:path";
import { pluralize } from "@receipts/formats/text/plural.ts";
import { z } from "zod";
import { allowedSkips, bubblewrapTests, type Machine } from "./allowed-skips.ts";

/** The part of Vitest's JSON report that is counted. */
export const reportSchema = z.object({
  success: z.boolean(),
  testResults: z.array(
    z.object({
      /** The absolute path of the test file. */
      name: z.string(),
      status: z.string(),
      /** Why the file failed outside its tests: while it loaded, or in a hook. */
      message: z.string().optional(),
      assertionResults: z.array(
        z.object({
          fullName: z.string(),
          status: z.string(),
          failureMessages: z.array(z.string()).nullish(),
        }),
      ),
    }),
  ),
});

export type VitestReport = z.output<typeof reportSchema>;

export type TestSummary = {
  /** One message for each skipped test. */
  readonly skips: readonly string[];
  /** One message for each failed test, with the start of its error. */
  readonly failures: readonly string[];
  /** One message for each skip that counts as a failure. */
  readonly unlistedSkips: readonly string[];
  /** The summary line, such as `7 passed, 0 failed, 1 skipped`. */
  readonly line: string;
};

/**
 * Returns whether a skipped test that allowed-skips.ts does not list counts as a failure. It does in CI, unless the
 * arguments select tests by title or line number, because Vitest then reports all other tests as skipped.
 */
export function forbidsSkips(environment: NodeJS.ProcessEnv, args: readonly string[]): boolean {
  const selectsTests = args.some((arg) => /^(-t|--testNamePattern)(=|$)|\.ts:\d+$/.test(arg));
  return environment["CI"] !== undefined && !selectsTests;
}

/** Counts the tests of all reports. Given a machine, counts each skip that is not allowed on it as a failure. */
export function summarizeTests(
  reports: readonly VitestReport[],
  root: string,
  machine?: Machine,
): TestSummary {
  const tests = reports.flatMap((report) => listTests(report, root));
  const count = (status: string) => tests.filter((test) => test.status === status).length;
  const skipped = tests.filter(({ status }) => status !== "passed" && status !== "failed");
  const unlisted = skipped.filter((test) => machine !== undefined && !isAllowed(test, machine));
  const counts = [`${count("passed")} passed`, `${count("failed") + unlisted.length} failed`];
  if (skipped.length > unlisted.length) counts.push(`${skipped.length - unlisted.length} skipped`);
  return {
    skips: skipped.map(({ file, title }) => `SKIP ${file}: ${title}`),
    failures: tests.filter(({ status }) => status === "failed").map(describeFailure),
    unlistedSkips: unlisted.map(
      ({ file, title }) =>
        `${file}: "${title}" was skipped in CI. Make it run, or list it in scripts/testing/allowed-skips.ts.`,
    ),
    line: counts.join(", "),
  };
}

/** Returns one line that says how to enable the tests that were skipped for lack of bubblewrap, if any were. */
export function getBubblewrapHint(
  reports: readonly VitestReport[],
  root: string,
  { bubblewrap: { isInstalled, problem } }: Machine,
): string | undefined {
  const { length } = reports
    .flatMap((report) => listTests(report, root))
    .filter(({ status }) => status === "skipped")
    .filter((test) =>
      bubblewrapTests.some(({ file, title }) => file === test.file && title.test(test.title)),
    );
  if (problem === undefined || length === 0) return undefined;
  const fix = isInstalled
    ? "allow nested user namespaces, or start the container with --privileged"
    : "install bubblewrap";
  return `${length} skipped ${pluralize(length, "test needs", "tests need")} bubblewrap (${problem}). To enable them, ${fix}: see docs/install.md#bubblewrap.`;
}

type Test = {
  readonly file: string;
  readonly title: string;
  readonly status: string;
  readonly error: string | undefined;
};

const errorLinesMax = 8;

function describeFailure({ file, title, error = "" }: Test): string {
  const lines = error.split("\n").filter((line) => line.trim() !== "");
  const excerpt = lines.slice(0, errorLinesMax).map((line) => `  ${line}`);
  return [`FAIL ${file}: ${title}`, ...excerpt].join("\n");
}

function listTests({ testResults }: VitestReport, root: string): readonly Test[] {
  return testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = path.relative(root, name);
    const tests = assertionResults.map((test) => ({
      file,
      title: test.fullName,
      status: test.status,
      error: test.failureMessages?.[0],
    }));
    const fileResult = { file, title: "the whole file", error: message };
    // The file could not be loaded, or a hook failed.
    if (status === "failed" && !tests.some((test) => test.status === "failed")) {
      return [...tests, { ...fileResult, status }];
    }
    // If a file reports no tests, it skipped a `describe` block before declaring any, so count the file as skipped.
    return tests.length > 0 ? tests : [{ ...fileResult, status: "skipped" }];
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
