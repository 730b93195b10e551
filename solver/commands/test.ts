import type { CommandContext } from "@receipts/command-line/context.ts";
import { toCanonicalJson } from "@receipts/formats/json/canonical-json.ts";
import { encodeTests } from "@receipts/formats/solver/tests-report.ts";
import { type Compilation, compile } from "../bosatsu/compile.ts";
import {
  type AssertionTracker,
  createAssertionTracker,
} from "../bosatsu/evaluate/assertion-locations.ts";
import { createLibraryExternals } from "../bosatsu/evaluate/externals.ts";
import {
  type PackageTestOutcome,
  type TestHost,
  testPackage,
} from "../bosatsu/evaluate/package-tests.ts";
import { collectFailures } from "../bosatsu/evaluate/test-lines.ts";
import { findMismatchedExternals } from "../bosatsu/external-types.ts";
import { renderProblem } from "../bosatsu/report/render.ts";
import { isLint } from "../bosatsu/tree/problem.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { ioExternals } from "../program/actions.ts";
import { formatDiagnosticsJson } from "./check.ts";
import { formatExternalMismatch } from "./find-value.ts";
import { lintHint } from "./lint-hint.ts";
import { readSources } from "./sources.ts";
import { reportErrors } from "./task-result.ts";
import {
  countTestResults,
  formatTestReport,
  type PendingTestRun,
  runWithProgress,
} from "./test-report.ts";

type TestOptions = {
  readonly paths: readonly string[];
  readonly warn: boolean;
  readonly format: "text" | "json";
  readonly result: string | undefined;
  /** Runs only packages whose name contains this text. */
  readonly filter: string | undefined;
};

/** Runs the tests of packages and returns the exit status. */
export function runTests(
  { paths, warn, format, result, filter = "" }: TestOptions,
  context: CommandContext,
): number {
  const { files, out, error, write, progress, interactiveClock } = context;
  const loaded = readSources(files, paths);
  if (!loaded.ok) return reportErrors(context, loaded.error);
  progress("compile");
  const compilation = compile(loaded.value, { lints: warn ? "warn" : "error" });
  for (const problem of compilation.problems) {
    error(`${renderProblem(problem, compilation.texts.get(problem.path) ?? "")}\n`);
  }
  if (compilation.failed) {
    if (compilation.problems.every(isLint)) error(`${lintHint}\n`);
    if (format === "json") out(formatDiagnosticsJson(compilation));
    return 2;
  }
  const mismatched = findMismatchedExternals(compilation.packages);
  if (mismatched.length > 0) return reportErrors(context, [formatExternalMismatch(mismatched)]);
  progress("test");
  const isInteractive = interactiveClock !== undefined && format === "text";
  const assertionTracker = isInteractive ? createAssertionTracker() : undefined;
  const pending = prepareTestRuns(
    compilation,
    { sources: loaded.value, filter, assertionTracker },
    error,
  );
  const finish = (outcomes: readonly PackageTestOutcome[]): 0 | 1 | 2 => {
    const status = reportExitStatus(outcomes, error);
    if (status !== 2) write([{ path: result, text: encodeResultFile(outcomes) }]);
    return status;
  };
  if (isInteractive) {
    const { texts } = compilation;
    return finish(runWithProgress(pending, { texts, out, progress, now: interactiveClock }));
  }
  const outcomes = pending.map(({ run }) => run());
  const status = finish(outcomes);
  out(format === "json" ? formatJson(outcomes) : formatTestReport(outcomes));
  return status;
}

/** Returns a pending test run for each package, sorted by name. */
function prepareTestRuns(
  { packages }: Compilation,
  {
    sources,
    filter,
    assertionTracker,
  }: {
    readonly sources: readonly Source[];
    readonly filter: string;
    readonly assertionTracker: AssertionTracker | undefined;
  },
  error: CommandContext["error"],
): readonly PendingTestRun[] {
  const sourcePaths = new Set(sources.map(({ path }) => path));
  const decoders = { stdout: new TextDecoder(), stderr: new TextDecoder() };
  const host: TestHost = {
    assertionTracker,
    // A package under test may define Yichus/IO handlers, so their externals must exist, although tests cannot run
    // them.
    externals: new Map([...createLibraryExternals((line) => error(`${line}\n`)), ...ioExternals]),
    prog: {
      write: (stream, bytes) => error(decoders[stream].decode(bytes, { stream: true })),
      read: () => new Uint8Array(0),
    },
  };
  return packages
    .filter(({ resolved }) => sourcePaths.has(resolved.path) && resolved.name.includes(filter))
    .sort((left, right) => (left.resolved.name < right.resolved.name ? -1 : 1))
    .map((each) => ({
      name: each.resolved.name,
      run: () => testPackage(each, packages, host),
    }));
}

function reportExitStatus(
  outcomes: readonly PackageTestOutcome[],
  error: CommandContext["error"],
): 0 | 1 | 2 {
  const abortedPackages = outcomes.flatMap((each) => (each.tag === "error" ? [each] : []));
  for (const aborted of abortedPackages) error(`${aborted.package}: ${aborted.message}.\n`);
  const tested = countTestResults(outcomes);
  if (abortedPackages.length > 0) return 2;
  if (tested.length > 0) return tested.some(({ failed }) => failed > 0) ? 1 : 0;
  error("No tests found: no package has a value of type Test or ProgTest.\n");
  return 2;
}

function encodeResultFile(outcomes: readonly PackageTestOutcome[]): string {
  const tested = countTestResults(outcomes);
  return encodeTests({
    schema: "yichus.tests/1",
    passed: tested.reduce((sum, each) => sum + each.passed, 0),
    failed: tested.reduce((sum, each) => sum + each.failed, 0),
    packages: tested.map(({ package: name, lines, passed, failed }) => ({
      package: name,
      passed,
      failed,
      suites: lines.flatMap((line) =>
        line.tag === "suite"
          ? [{ depth: line.depth, name: line.name, passed: line.passed, failed: line.failed }]
          : [],
      ),
      failures: collectFailures(lines).map(({ suites, message }) => ({
        suites: [...suites],
        message,
      })),
    })),
    untested: outcomes.flatMap((each) => (each.tag === "untested" ? [each.package] : [])),
  });
}

function formatJson(outcomes: readonly PackageTestOutcome[]): string {
  return toCanonicalJson({
    packages: countTestResults(outcomes).map(({ package: name, lines, passed, failed }) => {
      return { package: name, passed, failed, failures: collectFailures(lines) };
    }),
  });
}
