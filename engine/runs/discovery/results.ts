import { discardsStderr, type Run } from "@receipts/formats/engine/manifest.ts";
import { isNotebook } from "../../paths/block-scripts.ts";
import { describeCellError, locateVaryingCell } from "../../results/notebook-problems.ts";
import { quoteEnd } from "../../results/output-end.ts";
import type { WorkspaceResult } from "../execution/execute.ts";
import { fixedSeconds } from "../execution/fixed-settings.ts";
import { formatDifferingLines, isEquivalent, normalizeOutput } from "../variation.ts";
import { differsOnlyInFileTimes } from "./archive-times.ts";

type ObservedResults = Pick<WorkspaceResult, "exitCode" | "stdout" | "stderr" | "written">;

/**
 * Describes how the results of two executions differ after normalization. Returns no line if they agree. Archives may
 * differ in their file times, unless `other` stores one after `latestSeconds`, which then comes from the clock.
 */
export function findResultDifferences(
  run: Run,
  one: ObservedResults,
  other: ObservedResults,
  latestSeconds = fixedSeconds,
): readonly string[] {
  if (one.exitCode !== other.exitCode) {
    const hasFailed = isNotebook(run) && other.exitCode !== 0;
    const error = hasFailed ? describeCellError(run, other) : quoteEnd(other.stderr).trim();
    const codes = `the exit code is ${other.exitCode} instead of ${one.exitCode}`;
    return error === "" ? [codes] : [`${codes}:`, ...indent(error.split("\n"))];
  }
  const [left, right] = [normalizeResults(run, one), normalizeResults(run, other)];
  return [...new Set([...left.keys(), ...right.keys()])].flatMap((name) => {
    const [before, after] = [left.get(name), right.get(name)];
    if (before === undefined || after === undefined) return [`${name} was written only once`];
    // The outputs of a recorded run may vary.
    if (run.recorded || isEquivalent(run, before, after)) return [];
    if (differsOnlyInFileTimes(before, after, latestSeconds)) return [];
    const file = name === "standard output" ? "stdout.txt" : name;
    const cell = locateVaryingCell(run, file, [one.stdout, other.stdout]);
    return [`${cell ?? name} differs:`, ...indent(formatDifferingLines(file, before, after, run))];
  });
}

export function indent(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `  ${line}`);
}

function normalizeResults(
  run: Run,
  { stdout, stderr, written }: ObservedResults,
): ReadonlyMap<string, Buffer> {
  const all = new Map([["standard output", stdout], ...written]);
  if (!discardsStderr(run)) all.set("standard error", stderr);
  return new Map([...all].map(([name, bytes]) => [name, normalizeOutput(run, bytes)]));
}
