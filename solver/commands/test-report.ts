import type { CommandContext } from "@receipts/command-line/context.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import type { AssertionLocation } from "../bosatsu/evaluate/assertion-locations.ts";
import type { PackageTestOutcome } from "../bosatsu/evaluate/package-tests.ts";
import { collectFailures, countPassed, type TestLine } from "../bosatsu/evaluate/test-lines.ts";
import { getLineAndColumn, type SourceLocation } from "../bosatsu/tree/source.ts";

export type PackageTestCounts = {
  readonly package: string;
  readonly lines: readonly TestLine[];
  readonly passed: number;
  readonly failed: number;
};

export function countTestResults(
  outcomes: readonly PackageTestOutcome[],
): readonly PackageTestCounts[] {
  return outcomes.flatMap((each): PackageTestCounts[] => {
    if (each.tag !== "tested") return [];
    const { package: name, lines } = each;
    const passed = countPassed(lines);
    return [{ package: name, lines, passed, failed: collectFailures(lines).length }];
  });
}

/** A package whose tests have not been run yet. */
export type PendingTestRun = {
  readonly name: string;
  readonly run: () => PackageTestOutcome;
};

/** Formats the results as a tree that shows each suite with its counts and its failed assertions. */
export function formatTestReport(outcomes: readonly PackageTestOutcome[]): string {
  const tested = countTestResults(outcomes);
  const lines = tested.flatMap(({ package: name, lines: testLines, passed, failed }) => [
    `${name}: ${formatCounts(passed, failed)}`,
    ...testLines.flatMap((line) => formatTreeLine(line)),
  ]);
  return `${[...lines, formatTotals(outcomes)].join("\n")}\n`;
}

function formatTotals(outcomes: readonly PackageTestOutcome[]): string {
  const tested = countTestResults(outcomes);
  const untested = outcomes.filter(({ tag }) => tag === "untested").length;
  const passed = tested.reduce((sum, each) => sum + each.passed, 0);
  const failed = tested.reduce((sum, each) => sum + each.failed, 0);
  const total = `${formatCount(tested.length, "package")}, ${formatCounts(passed, failed)}`;
  const untestedNote = untested === 0 ? "" : `; ${formatCount(untested, "package")} without tests`;
  return `${total}${untestedNote}`;
}

/**
 * Formats a suite or a failed assertion. If `texts` (the sources by path) is given, a failure also shows its source
 * line number.
 */
function formatTreeLine(line: TestLine, texts?: ReadonlyMap<string, string>): readonly string[] {
  const indent = "  ".repeat(line.depth + 1);
  if (line.tag === "suite")
    return [`${indent}${line.name}: ${formatCounts(line.passed, line.failed)}`];
  if (line.passed) return [];
  const location = texts && line.location && formatAssertionLocation(line.location, texts);
  return [`${indent}failed: ${line.message}${location === undefined ? "" : ` (${location})`}`];
}

/** Returns an assertion's location, preceded by the call site if a helper function built it. */
function formatAssertionLocation(
  { createdAt: creationLocation, hasLiteralMessage, listItem }: AssertionLocation,
  texts: ReadonlyMap<string, string>,
): string {
  const formatLocation = ({ path, region }: SourceLocation) =>
    `${path}:${getLineAndColumn(texts.get(path) ?? "", region.start).line}`;
  const createdAt = formatLocation(creationLocation);
  if (hasLiteralMessage || listItem === undefined || formatLocation(listItem) === createdAt)
    return createdAt;
  return `${formatLocation(listItem)}, created at ${createdAt}`;
}

function formatCounts(passed: number, failed: number): string {
  return failed === 0 ? `${passed} passed` : `${passed} passed, ${failed} failed`;
}

type Terminal = {
  readonly texts: ReadonlyMap<string, string>;
  readonly now: () => number;
} & Pick<CommandContext, "out" | "progress">;

/** Runs the tests for a terminal, printing each package's outcome and duration as it finishes. */
export function runWithProgress(
  pending: readonly PendingTestRun[],
  { texts, out, progress, now }: Terminal,
): readonly PackageTestOutcome[] {
  const runStartTime = now();
  const outcomes = pending.map(({ name, run }) => {
    progress(`test ${name}`);
    const packageStartTime = now();
    const outcome = run();
    for (const { lines, passed, failed } of countTestResults([outcome])) {
      const tree = collapseRepeats(lines.flatMap((line) => formatTreeLine(line, texts)));
      const head = `${name}: ${formatCounts(passed, failed)}, ${formatDuration(now() - packageStartTime)}`;
      out(`${[head, ...tree].join("\n")}\n`);
    }
    return outcome;
  });
  out(`${formatTotals(outcomes)}, ${formatDuration(now() - runStartTime)}\n`);
  return outcomes;
}

function formatDuration(milliseconds: number): string {
  return milliseconds < 1000
    ? `${Math.round(milliseconds)} ms`
    : `${(milliseconds / 1000).toFixed(1)} s`;
}

/** Collapses consecutive equal lines into one with a count. */
function collapseRepeats(lines: readonly string[]): readonly string[] {
  return lines.flatMap((line, index) => {
    if (lines[index - 1] === line) return [];
    const nextDifferentIndex = lines.findIndex(
      (it, otherIndex) => otherIndex > index && it !== line,
    );
    const repeatCount = (nextDifferentIndex < 0 ? lines.length : nextDifferentIndex) - index;
    return [repeatCount === 1 ? line : `${line} (${repeatCount} times)`];
  });
}
