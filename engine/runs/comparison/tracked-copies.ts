import { existsSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { withoutCarriageReturns } from "../../audit/standalone/index.ts";
import { isText } from "../../bytes.ts";
import { findProjectBoundary, isInWorkingTree, listResolvedPaths } from "../../git/repositories.ts";
import { findIgnoreRules, unknown } from "../../git/rules.ts";
import { findTrackedFiles } from "../../git/tracked-files.ts";
import { getOutputPath } from "../../paths/outputs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { readProjectFile, root } from "../../project.ts";
import { isEquivalent, normalizeOutput } from "../variation.ts";
import { createFinding, type RunComparison } from "./compare.ts";
import { findDifferences } from "./differences.ts";

// A tracked copy is the file that git tracks at an output's place in the project, such as a plot that a page shows.

/** The real path of each tracked copy, by its path in the project. */
export type TrackedCopies = ReadonlyMap<string, string>;

/** A tracked copy that differs from its output. `bytes` is undefined if it is missing. */
export type StaleCopy = {
  readonly name: string;
  readonly file: string;
  readonly realPath: string;
  readonly bytes: Buffer | undefined;
  readonly output: Buffer;
};

/**
 * Returns the tracked copies of the outputs of some runs. If git cannot read the repository, each existing copy that is
 * not known to be ignored counts as tracked.
 */
export function findTrackedCopies(runs: readonly Run[]): TrackedCopies {
  const top = resolveRealPath(root);
  const names = runs.flatMap((run) => run.products.map((output) => getOutputPath(run, output)));
  if (names.length === 0) return new Map();
  const boundary = findProjectBoundary(top);
  const copies = names
    .map((name) => [name, listResolvedPaths(name, top).at(-1) ?? ""] as const)
    .filter(([, file]) => isInWorkingTree(file, boundary));
  const states = findTrackedFiles(copies.map(([, file]) => file));
  const doubtful = [...states].flatMap(([file, state]) => (state === "unknown" ? [file] : []));
  const rules = doubtful.length === 0 ? undefined : findIgnoreRules(doubtful, top);
  const isTracked = (file: string) =>
    states.get(file) === "tracked" ||
    (states.has(file) && existsSync(file) && (rules?.get(file) ?? unknown) === unknown);
  return new Map(copies.filter(([, file]) => isTracked(file)));
}

/** Returns a function that finds the tracked copies of the runs that update theirs. It asks git at most once. */
export function createCopyFinder(runs: readonly Run[]): () => TrackedCopies {
  let copies: TrackedCopies | undefined;
  return () => {
    copies ??= findTrackedCopies(runs.filter(({ trackedOutputs }) => trackedOutputs === "update"));
    return copies;
  };
}

/** Returns the tracked copies that differ from a run's outputs, if the run keeps them current. */
export function findStaleCopies(
  run: Run,
  products: ReadonlyMap<string, Buffer>,
  getCopies: () => TrackedCopies,
): readonly StaleCopy[] {
  if (run.trackedOutputs !== "update") return [];
  return [...products].flatMap(([name, output]) => {
    const file = getOutputPath(run, { name });
    const bytes = readProjectFile(file);
    if (bytes !== undefined && isCurrent(run, bytes, output)) return [];
    const realPath = getCopies().get(file);
    return realPath === undefined ? [] : [{ name, file, realPath, bytes, output }];
  });
}

/** Turns `good` and `unavailable` into `bad` if a tracked copy differs from its output. */
export function checkTrackedCopies(
  comparison: RunComparison,
  products: ReadonlyMap<string, Buffer> | undefined,
  getCopies: () => TrackedCopies,
): RunComparison {
  const { run, verdict } = comparison;
  if (products === undefined || (verdict !== "good" && verdict !== "unavailable"))
    return comparison;
  const findings = findStaleCopies(run, products, getCopies).map((copy) => {
    const line = copy.bytes
      ? findDifferences(normalizeOutput(run, copy.bytes), copy.output).line
      : 1;
    const message = `is unchanged, but ${describeStaleCopy(copy)}`;
    return { ...createFinding("product", copy.name, message), source: { path: copy.file, line } };
  });
  if (findings.length === 0) return comparison;
  return { ...comparison, verdict: "bad", findings: [...comparison.findings, ...findings] };
}

export function describeStaleCopy({ file, bytes }: StaleCopy): string {
  return `the copy that git tracks, ${file}, ${bytes === undefined ? "is missing" : "differs from it"}`;
}

/** Git may convert the line endings of a tracked file in either direction, so they do not count. */
function isCurrent(run: Run, copy: Buffer, output: Buffer): boolean {
  const normalized = normalizeOutput(run, copy);
  if (isEquivalent(run, normalized, output)) return true;
  return isText(copy) && isEquivalent(run, toLineFeeds(normalized), toLineFeeds(output));
}

function toLineFeeds(bytes: Buffer): Buffer {
  return Buffer.from(withoutCarriageReturns(bytes));
}
