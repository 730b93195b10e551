import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";
import { digestSchema } from "./digest.ts";
import type { Manifest, Run } from "./manifest.ts";
import { manifestSchema } from "./manifest-versions.ts";
import { findingSchema } from "./rerun-report.ts";

const changeSchema = z.strictObject({
  /**
   * What changed. `row` is a field of the run itself, such as `command`. `material` is an input, `product` is an
   * output, and `byproduct` is stdout or stderr.
   */
  part: z.enum(["row", "material", "product", "byproduct"]),
  name: z.string(),
  /**
   * The old value: a digest as 64 hex digits, or a field as compact JSON. It is `null` if there was none. `after` is
   * the new value, in the same form.
   */
  before: z.string().nullable(),
  after: z.string().nullable(),
  /** For a JSON output: the first differing pointers, in document order, with both values. */
  differences: findingSchema.shape.differences,
  /** The total number of differences, or 0 if the two sides could not be parsed as JSON. */
  differing: z.int().nonnegative(),
});

/** The changes since the previous deploy. Two builds of the same sources may differ here. */
export const deployDiffSchema = z.strictObject({
  schema: z.literal("receipts.diff/1"),
  // Marks the document as not reproducible.
  volatile: z.literal(true),
  /** The digest of the previously deployed manifest, or `null` if there was none. */
  before: digestSchema.nullable(),
  after: digestSchema,
  unchanged: z.int().nonnegative(),
  /** The added, changed and removed runs, in this manifest's order with the removed ones last. */
  runs: z.array(
    z.strictObject({
      id: z.string(),
      change: z.enum(["added", "removed", "changed"]),
      changes: z.array(changeSchema),
    }),
  ),
});

export type DeployDiff = z.infer<typeof deployDiffSchema>;
export type RunChange = z.infer<typeof changeSchema>;

export function encodeDeployDiff(diff: DeployDiff): string {
  return encodeWith(deployDiffSchema, diff);
}

const deployedFileSchema = z.object({ name: z.string(), digest: digestSchema.optional() });

/**
 * A manifest that was deployed from another commit. It may use programs and requirements that this commit does not
 * know, so only the fields needed to compare two manifests are validated.
 */
const deployedManifestSchema = z.object({
  schema: manifestSchema.shape.schema,
  runs: z.array(
    z.looseObject({
      id: z.string(),
      materials: z.array(deployedFileSchema),
      products: z.array(deployedFileSchema),
      byproducts: z.array(deployedFileSchema),
    }),
  ),
});

export type DeployedManifest = z.infer<typeof deployedManifestSchema>;

/** Parses a deployed manifest, which may come from any commit. Throws on an unknown schema version. */
export function decodeDeployedManifest(text: string): DeployedManifest {
  return deployedManifestSchema.parse(JSON.parse(text));
}

/** Returns the runs that differ between two manifests, matched by id. `unchanged` counts the others. */
export function diffManifests(
  before: DeployedManifest | Manifest | undefined,
  after: Manifest,
): Pick<DeployDiff, "runs" | "unchanged"> {
  const previousRuns = new Map((before?.runs ?? []).map((run) => [run.id, run]));
  const runs = after.runs.flatMap((run): DeployDiff["runs"] => {
    const previousRun = previousRuns.get(run.id);
    previousRuns.delete(run.id);
    if (previousRun === undefined) return [{ id: run.id, change: "added", changes: [] }];
    const changes = diffRun(previousRun, run);
    return changes.length === 0 ? [] : [{ id: run.id, change: "changed", changes }];
  });
  const runCount = after.runs.length;
  const unchanged = runCount - runs.length;
  const removed = [...previousRuns.keys()].map((id) => ({
    id,
    change: "removed" as const,
    changes: [],
  }));
  return { unchanged, runs: [...runs, ...removed] };
}

const runFields = [
  "title",
  "directory",
  "command",
  "exitCode",
  "requires",
  "pages",
  "browser",
] as const satisfies readonly (keyof Run)[];

function diffRun(before: DeployedManifest["runs"][number] | Run, after: Run): RunChange[] {
  const fields = runFields.flatMap((name) => {
    const [old, current] = [before, after].map((run) => JSON.stringify(run[name]) ?? null);
    return diffValue("row", name, old ?? null, current ?? null);
  });
  return [
    ...fields,
    ...diffFiles("material", before.materials, after.materials),
    ...diffFiles("product", before.products, after.products),
    ...diffFiles("byproduct", before.byproducts, after.byproducts),
  ];
}

type DigestedFile = {
  readonly name: string;
  readonly digest?: { readonly sha256: string } | undefined;
};

function diffFiles(
  part: RunChange["part"],
  before: readonly DigestedFile[],
  after: readonly DigestedFile[],
): RunChange[] {
  const [old, current] = [before, after].map(
    (files) => new Map(files.map(({ name, digest }) => [name, digest?.sha256 ?? null])),
  );
  const names = new Set([...(current?.keys() ?? []), ...(old?.keys() ?? [])]);
  return [...names].flatMap((name) =>
    diffValue(part, name, old?.get(name) ?? null, current?.get(name) ?? null),
  );
}

function diffValue(
  part: RunChange["part"],
  name: string,
  before: string | null,
  after: string | null,
): RunChange[] {
  return before === after ? [] : [{ part, name, before, after, differences: [], differing: 0 }];
}
