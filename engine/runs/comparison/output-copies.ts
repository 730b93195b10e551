import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { getRunPolicy } from "@receipts/formats/engine/run-policy.ts";
import { withoutCarriageReturns } from "../../audit/standalone/index.ts";
import { isText } from "../../bytes.ts";
import { placeFiles, wasPlaced } from "../../ownership/placed-files.ts";
import { getOutputPath } from "../../paths/outputs.ts";
import { readProjectFile } from "../../project.ts";
import type { Execution } from "../execution/execution.ts";
import { getKindOnDisk } from "../inputs/project-view.ts";
import { isSamePicture } from "../png.ts";
import { isEquivalent, normalizeOutput } from "../variation.ts";
import { isPassing, type RunComparison } from "./compare.ts";
import { findDifferences } from "./differences.ts";
import { createFinding } from "./finding.ts";
import { findWriteBan, isShared, type Place, type Places } from "./output-places.ts";

// Compares each output with its copy: the file in its place, such as a plot that a page shows.

/** A copy that differs from its output. `bytes` is undefined if it is missing. */
export type DifferingCopy = Place & {
  readonly name: string;
  readonly file: string;
  readonly bytes: Buffer | undefined;
  readonly output: Buffer;
  /** Why receipts does not write it. */
  readonly ban: string | undefined;
};

type Outputs = Pick<Execution, "products" | "rawProducts">;

/**
 * Returns the copies that differ from a run's outputs, among those that the run keeps current. Given the entry that
 * the run replaces, a PNG with new bytes differs even from a copy of the same picture, whose text may be private.
 */
export function findDifferingCopies(
  run: Run,
  products: Outputs["products"],
  getPlaces: () => Places,
  replaced: Run = run,
): readonly DifferingCopy[] {
  if (!getRunPolicy(run).updatesTrackedCopies) return [];
  return run.products.flatMap((entry) => {
    const [file, output] = [getOutputPath(run, entry), products.get(entry.name)];
    const bytes = readCopy(file);
    const isNew = getDigest(replaced, entry.name) !== getDigest(run, entry.name);
    if (output === undefined || (bytes && isCurrent(run, bytes, output, isNew))) return [];
    const place = getPlaces().get(file);
    if (place === undefined || isShared(place)) return [];
    if (place.state !== "tracked" && !getRunPolicy(run).updatesAllCopies) return [];
    const ban = findWriteBan(run, entry, place);
    if (bytes === undefined && (place.state === "sparse" || ban !== undefined)) return [];
    return [{ ...place, name: entry.name, file, bytes, output, ban }];
  });
}

/** Returns whether a copy is wrong. A fresh clone has only the tracked ones. */
export function isStale({ bytes, state }: DifferingCopy): boolean {
  return bytes !== undefined || state === "tracked";
}

/** Returns whether a copy is ignored and still as receipts left it, so that `git pull` could not update it. */
export function isRefreshable({ state, file, bytes }: DifferingCopy): boolean {
  return state === "ignored" && bytes !== undefined && wasPlaced(file, bytes);
}

/** Returns whether a copy is an ignored, public output of a recorded run, which a clone can get only from `accepted/`. */
function isRestorable({ recorded, products }: Run, { name, state, bytes }: DifferingCopy): boolean {
  const isPublic = products.some((output) => output.name === name && !isWithheld(output));
  return recorded !== undefined && isPublic && state === "ignored" && bytes === undefined;
}

/** Turns a passing verdict into `bad` if a copy is stale, unless it can be refreshed. */
export function checkCopies(
  comparison: RunComparison,
  outputs: Outputs | undefined,
  getPlaces: () => Places,
): RunComparison {
  const { run, verdict } = comparison;
  if (outputs === undefined || !isPassing(verdict)) return comparison;
  const copies = findDifferingCopies(run, outputs.products, getPlaces);
  const refreshed = updateCopies(run, copies, outputs);
  const findings = copies
    .filter(isStale)
    .filter(({ file }) => !refreshed.includes(file))
    .map((copy) => {
      const line = copy.bytes
        ? findDifferences(normalizeOutput(run, copy.bytes), copy.output).line
        : 1;
      const code = copy.ban ? "unwritable-copy" : "stale-copy";
      const message = `is unchanged, but ${describeStaleCopy(copy)}`;
      return {
        ...createFinding(code, "product", copy.name, message),
        source: { path: copy.file, line },
      };
    });
  const result = { ...comparison, ...(refreshed.length > 0 && { refreshed }) };
  if (findings.length === 0) return result;
  return { ...result, verdict: "bad", findings: [...comparison.findings, ...findings] };
}

/** Writes the copies that can be refreshed or restored, and returns their paths. */
export function updateCopies(
  run: Run,
  copies: readonly DifferingCopy[],
  outputs: Outputs,
): readonly string[] {
  // A placeholder of `normalize` would show on the page, or break the file.
  const written = run.normalize ? outputs.rawProducts : outputs.products;
  const updates = copies
    .filter((copy) => isRefreshable(copy) || isRestorable(run, copy))
    .flatMap((copy) => {
      const bytes = written?.get(copy.name);
      return bytes === undefined ? [] : [{ ...copy, bytes }];
    });
  placeFiles(updates);
  return updates.map(({ file }) => file);
}

export function describeStaleCopy({ file, bytes, state, ban }: DifferingCopy): string {
  const copy = state === "tracked" ? "the copy that git tracks" : "the copy in its place";
  const advice = ban
    ? `. receipts does not write it, because ${ban}. Delete it, or run the command yourself`
    : "";
  return `${copy}, ${file}, ${bytes === undefined ? "is missing" : "differs from it"}${advice}`;
}

/** Reads the file in an output's place. Reading a named pipe there would never end. */
export function readCopy(file: string): Buffer | undefined {
  return getKindOnDisk(file) === "file" ? readProjectFile(file) : undefined;
}

/** Git may convert the line endings of a tracked file in either direction, so they do not count. */
function isCurrent(run: Run, copy: Buffer, output: Buffer, isNew: boolean): boolean {
  if (isNew && isSamePicture(copy, output)) return copy.equals(output);
  const normalized = normalizeOutput(run, copy);
  if (isEquivalent(run, normalized, output)) return true;
  return isText(copy) && isEquivalent(run, toLineFeeds(normalized), toLineFeeds(output));
}

function getDigest({ products }: Run, name: string): string | undefined {
  return products.find((output) => output.name === name)?.digest?.sha256;
}

function toLineFeeds(bytes: Buffer): Buffer {
  return Buffer.from(withoutCarriageReturns(bytes));
}
