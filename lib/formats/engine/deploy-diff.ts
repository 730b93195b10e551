import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";
import { digest, type Manifest, manifestSchema, type Run } from "./manifest.ts";
import { findingSchema } from "./rerun-report.ts";

const changeSchema = z.strictObject({
  /** `row` is a field of the row itself, such as `command`; the others are files and streams. */
  part: z.enum(["row", "material", "product", "byproduct"]),
  name: z.string(),
  /** A digest as 64 hex digits, or a field as compact JSON; `null` where that side has none. */
  before: z.string().nullable(),
  after: z.string().nullable(),
  /** For a JSON product: the first places that differ, in document order, and what stands there. */
  differences: findingSchema.shape.differences,
  /** How many places differ in all; 0 where the two could not be read as JSON. */
  differing: z.int().nonnegative(),
});

/** The changes since the previous deploy. Two builds of the same sources may differ here. */
export const deployDiffSchema = z.strictObject({
  schema: z.literal("receipts.diff/1"),
  volatile: z.literal(true),
  /** The manifest that was live before; `null` when there was none. */
  before: digest.nullable(),
  after: digest,
  unchanged: z.int().nonnegative(),
  /** Runs that are new, gone, or not as before: in this manifest's order, those gone at the end. */
  runs: z.array(
    z.strictObject({
      id: z.string(),
      change: z.enum(["added", "removed", "changed"]),
      changes: z.array(changeSchema),
    }),
  ),
});

export type DeployDiff = z.infer<typeof deployDiffSchema>;
export type RowChange = z.infer<typeof changeSchema>;

export function encodeDeployDiff(diff: DeployDiff): string {
  return encodeWith(deployDiffSchema, diff);
}

const deployedFile = z.object({ name: z.string(), digest: digest.optional() });

/**
 * A manifest that was deployed by another commit, which may know programs and requirements that this one
 * does not: read as far as two manifests are compared.
 */
const deployedManifestSchema = z.object({
  schema: manifestSchema.shape.schema,
  runs: z.array(
    z.looseObject({
      id: z.string(),
      materials: z.array(deployedFile),
      products: z.array(deployedFile),
      byproducts: z.array(deployedFile),
    }),
  ),
});

export type DeployedManifest = z.infer<typeof deployedManifestSchema>;

/** Reads the text of a manifest that was deployed, by whatever commit. Throws on another version. */
export function decodeDeployedManifest(text: string): DeployedManifest {
  return deployedManifestSchema.parse(JSON.parse(text));
}

/** Returns the rows that differ between two manifests, by id; `unchanged` counts the others. */
export function changedRows(
  before: DeployedManifest | Manifest | undefined,
  after: Manifest,
): Pick<DeployDiff, "runs" | "unchanged"> {
  const earlier = new Map((before?.runs ?? []).map((run) => [run.id, run]));
  const runs = after.runs.flatMap((run): DeployDiff["runs"] => {
    const old = earlier.get(run.id);
    earlier.delete(run.id);
    if (old === undefined) return [{ id: run.id, change: "added", changes: [] }];
    const changes = changesOf(old, run);
    return changes.length === 0 ? [] : [{ id: run.id, change: "changed", changes }];
  });
  const present = after.runs.length;
  const unchanged = present - runs.length;
  const removed = [...earlier.keys()].map((id) => ({
    id,
    change: "removed" as const,
    changes: [],
  }));
  return { unchanged, runs: [...runs, ...removed] };
}

const rowFields = [
  "title",
  "directory",
  "command",
  "exitCode",
  "requires",
  "pages",
  "browser",
] as const satisfies readonly (keyof Run)[];

function changesOf(before: DeployedManifest["runs"][number] | Run, after: Run): RowChange[] {
  const fields = rowFields.flatMap((name) => {
    const [old, now] = [before, after].map((run) => JSON.stringify(run[name]) ?? null);
    return changeOf("row", name, old ?? null, now ?? null);
  });
  return [
    ...fields,
    ...fileChanges("material", before.materials, after.materials),
    ...fileChanges("product", before.products, after.products),
    ...fileChanges("byproduct", before.byproducts, after.byproducts),
  ];
}

type Digested = {
  readonly name: string;
  readonly digest?: { readonly sha256: string } | undefined;
};

function fileChanges(
  part: RowChange["part"],
  before: readonly Digested[],
  after: readonly Digested[],
): RowChange[] {
  const [old, now] = [before, after].map(
    (files) => new Map(files.map(({ name, digest }) => [name, digest?.sha256 ?? null])),
  );
  const names = new Set([...(now?.keys() ?? []), ...(old?.keys() ?? [])]);
  return [...names].flatMap((name) =>
    changeOf(part, name, old?.get(name) ?? null, now?.get(name) ?? null),
  );
}

function changeOf(
  part: RowChange["part"],
  name: string,
  before: string | null,
  after: string | null,
): RowChange[] {
  return before === after ? [] : [{ part, name, before, after, differences: [], differing: 0 }];
}
