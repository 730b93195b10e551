import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { encodeManifest, type Manifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { manifestName } from "../audit/standalone/names.ts";
import { isWithin } from "../paths/globs.ts";
import { getOutputPath } from "../paths/outputs.ts";
import { toPublicManifest } from "../privacy/withheld-inputs.ts";
import { inRoot, manifestPath, root } from "../project.ts";

// Finds stale pages by their age, for the content that has no mark or marker.

/** `file` is an absolute path. A suspicion is not an error. */
export type OldResult = {
  readonly file: string;
  readonly message: string;
  readonly isError: boolean;
};

/** The components of `@receipts/astro` show the inputs and outputs of runs. */
const componentPattern = /class=["']?receipts-/;

/** Finds the pages with components that were built for the manifest in `copy`, if the project's is now another. */
export function findPagesOfOldManifest(
  copy: string,
  pages: readonly string[],
  manifest: Manifest,
): readonly OldResult[] {
  const previous = path.join(copy, manifestName);
  const publishedAt = getTime(previous);
  if (publishedAt === 0) return [];
  if (readFileSync(previous, "utf8") === encodeManifest(toPublicManifest(manifest, root)))
    return [];
  const changedAt = Math.max(publishedAt, getTime(inRoot(manifestPath)));
  const file = pages.find(
    (page) => getTime(page) <= changedAt && componentPattern.test(readFileSync(page, "utf8")),
  );
  const message = "this page was built before the results, or the choice of public files, changed";
  return file === undefined ? [] : [{ file, message, isError: true }];
}

/** Finds the outputs in the project that are newer than every page. A generator may have rendered or converted them. */
export function findNewerOutputs(
  top: string,
  pages: readonly string[],
  runs: readonly Run[],
): readonly OldResult[] {
  if (pages.length === 0) return [];
  const builtAt = pages.reduce((latest, page) => Math.max(latest, getTime(page)), 0);
  const message = "this output changed after the site was built, so a page may show an old one";
  return runs
    .flatMap((run) => run.products.map((output) => inRoot(getOutputPath(run, output))))
    .filter((file) => !isWithin(file, top) && getTime(file) > builtAt)
    .map((file) => ({ file, message, isError: false }));
}

function getTime(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
