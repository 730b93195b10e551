import { discardsStderr, type Run } from "@receipts/formats/engine/manifest.ts";
import { differingLines, isEquivalent, normalized } from "../runs/variation.ts";
import type { Outcome } from "../runs/workspace.ts";

type Results = Pick<Outcome, "exitCode" | "stdout" | "stderr" | "written">;

/** Describes how the results of two executions differ after normalization. Returns no line if they agree. */
export function resultDifferences(run: Run, one: Results, other: Results): readonly string[] {
  if (one.exitCode !== other.exitCode) {
    const error = other.stderr.toString().trim();
    const codes = `the exit code is ${other.exitCode} instead of ${one.exitCode}`;
    return error === "" ? [codes] : [`${codes}:`, ...indented(error.split("\n"))];
  }
  const [left, right] = [resultsOf(run, one), resultsOf(run, other)];
  return [...new Set([...left.keys(), ...right.keys()])].flatMap((name) => {
    const [before, after] = [left.get(name), right.get(name)];
    if (before === undefined || after === undefined) return [`${name} was written only once`];
    if (isEquivalent(run, before, after)) return [];
    return [`${name} differs:`, ...indented(differingLines(before, after))];
  });
}

export function indented(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `  ${line}`);
}

function resultsOf(run: Run, { stdout, stderr, written }: Results): ReadonlyMap<string, Buffer> {
  const all = new Map([["standard output", stdout], ...written]);
  if (!discardsStderr(run)) all.set("standard error", stderr);
  return new Map([...all].map(([name, bytes]) => [name, normalized(run, bytes)]));
}
