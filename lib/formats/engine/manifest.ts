import { encodeWith } from "../json/encode-with.ts";
import { parsePlainJson } from "../json/plain-json.ts";
import { parseWith } from "../json/schema-problems.ts";
import { formatManifestProblem } from "./manifest-problems.ts";
import { type Manifest, manifestSchema, manifestVersion } from "./manifest-versions.ts";
import { observedFields, type Run, type RunOutput } from "./run-schema.ts";

// Reads and writes a manifest, and answers questions about its runs.

export type { Manifest, Run, RunOutput };

/**
 * The verdicts on a run. `good`: identical to the accepted result. `bad`: it ran and differs. `fail`: it did not
 * finish as declared. `unknown`: nothing was accepted yet. `unavailable`: this machine lacks a requirement. `edited`:
 * an author has changed its sources since they were accepted, so there is nothing to compare with.
 * `recorded`: a recorded run was not executed, and its inputs and accepted outputs passed the check of their digests.
 */
export const verdicts = [
  "good",
  "bad",
  "fail",
  "unknown",
  "unavailable",
  "edited",
  "recorded",
] as const;

export type Verdict = (typeof verdicts)[number];

/** Returns the title of a run in the given language. Falls back to the run's first title. */
export function getRunTitle({ title }: Pick<Run, "title">, language = "en"): string {
  return title[language] ?? Object.values(title)[0] ?? "";
}

/** Returns whether a run's outputs can match the accepted ones without being identical to them. */
export function isInexact({ normalize = [], tolerance, products }: Run): boolean {
  const hasPicture = products.some(({ mediaType }) => mediaType === "image/png");
  return normalize.length > 0 || tolerance !== undefined || hasPicture;
}

/** Returns whether a run's standard error is discarded, because it is not a result. */
export function discardsStderr({ observed, byproducts }: Run): boolean {
  return observed === true && !byproducts.some(({ name }) => name === "stderr");
}

/** Returns whether the `publish` setting of an input or output keeps its content private. */
export function isWithheld({ publish }: Pick<RunOutput, "publish">): boolean {
  return publish === "name" || publish === "digest";
}

/** Returns the canonical text of a manifest, under the version that it declares. */
export function encodeManifest(manifest: Manifest): string {
  return encodeWith(manifestSchema, manifest);
}

/** Returns the text with which a new or changed manifest is saved. */
export function encodeCurrentManifest(manifest: Omit<Manifest, "schema">): string {
  return encodeManifest({ ...manifest, schema: manifestVersion });
}

/**
 * Parses a manifest. Throws a `SchemaMismatch` that names the run and the field, a SyntaxError that names the line, or
 * an error on a duplicate ID or on a field that a run's kind does not allow.
 */
export function decodeManifest(text: string): Manifest {
  const json = parsePlainJson(text);
  const manifest = parseWith(manifestSchema, json, (issue) => formatManifestProblem(json, issue));
  for (const [index, run] of manifest.runs.entries()) checkFields(run, index);
  const ids = new Set<string>();
  for (const { id } of manifest.runs) {
    if (ids.has(id)) throw new Error(`duplicate run ID ${id}`);
    ids.add(id);
  }
  return manifest;
}

/** Throws if a run has a field that its kind does not allow. */
function checkFields(run: Run, index: number): void {
  const location = `run "${run.id}": /runs/${index}`;
  if (run.recorded && run.browser)
    throw new Error(
      `${location}: a recorded run is never repeated in a browser. Remove "browser".`,
    );
  const field = run.observed ? undefined : findObservedField(run);
  if (field !== undefined)
    throw new Error(`${location}: only an observed run has "${field}". Add "observed": true.`);
}

function findObservedField(run: Run): string | undefined {
  if (run.materials.some(({ from }) => from !== undefined)) return "from";
  if (run.inputRule !== undefined) return "inputRule";
  return Object.keys(observedFields).find((name) => name in run);
}
