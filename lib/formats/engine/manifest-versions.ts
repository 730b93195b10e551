import * as z from "zod";
import {
  inputV1Schema,
  pathSchema,
  type Run,
  runSchema,
  runV2Schema,
  runV3Schema,
  runV4Fields,
  runV4Schema,
  runV5Schema,
  runV6Schema,
} from "./run-schema.ts";

// The versions of the manifest, and the version that a list of runs needs.

export const manifestV1Schema = z.strictObject({
  schema: z.literal("receipts.manifest/1"),
  runs: z.array(runV2Schema.extend({ materials: z.array(inputV1Schema) })),
});

/** Version 2 adds `publish` to inputs. */
export const manifestV2Schema = z.strictObject({
  schema: z.literal("receipts.manifest/2"),
  runs: z.array(runV2Schema),
});

/** Version 3 adds observed runs and `timeout`. */
export const manifestV3Schema = z.strictObject({
  schema: z.literal("receipts.manifest/3"),
  runs: z.array(runV3Schema),
});

/** Version 4 adds `links`, `modifiedInputs`, `trackedOutputs` and `ignoredOutputs` to runs, and `publish` to outputs. */
export const manifestV4Schema = z.strictObject({
  schema: z.literal("receipts.manifest/4"),
  runs: z.array(runV4Schema),
});

/** Version 5 adds the `withheld` list, `inputRule`, `outputRule` and `unread` to runs, `publish` to streams, and `inOutputs` to variables. */
export const manifestV5Schema = z.strictObject({
  schema: z.literal("receipts.manifest/5"),
  runs: z.array(runV5Schema),
  /** Files that a former run withheld. They are withheld in any run that uses them. This list is never published. */
  withheld: z.array(pathSchema).optional(),
});

/** Version 6 allows a run ID without a slash. */
export const manifestV6Schema = manifestV5Schema.extend({
  schema: z.literal("receipts.manifest/6"),
  runs: z.array(runV6Schema),
});

/** Version 7 adds recorded runs. */
export const manifestV7Schema = manifestV5Schema.extend({
  schema: z.literal("receipts.manifest/7"),
  runs: z.array(runSchema),
});

/** A manifest of any version. */
export const manifestSchema = manifestV7Schema.extend({
  schema: z.enum([
    "receipts.manifest/1",
    "receipts.manifest/2",
    "receipts.manifest/3",
    "receipts.manifest/4",
    "receipts.manifest/5",
    "receipts.manifest/6",
    "receipts.manifest/7",
  ]),
});

export type Manifest = z.infer<typeof manifestSchema>;

/** Returns the oldest version that can express the runs, so that older releases can read as much as possible. */
export function getManifestVersion({
  runs,
  withheld,
}: Omit<Manifest, "schema">): Manifest["schema"] {
  if (runs.some(({ recorded }) => recorded)) return "receipts.manifest/7";
  if (findIdWithoutSlash(runs) !== undefined) return "receipts.manifest/6";
  if (withheld !== undefined) return "receipts.manifest/5";
  return findNewestField(runs)?.schema ?? "receipts.manifest/1";
}

/** Throws if a manifest uses something that its declared version lacks. */
export function checkManifestVersion(manifest: Manifest): void {
  const shortId = findIdWithoutSlash(manifest.runs);
  if (shortId !== undefined && manifest.schema < "receipts.manifest/6") {
    throw new Error(
      `/schema: ${manifest.schema} needs a slash in the run ID "${shortId}". Change the schema to receipts.manifest/6.`,
    );
  }
  const newest = findNewestField(manifest.runs);
  if (newest !== undefined && manifest.schema < newest.schema) {
    throw new Error(
      `/schema: ${manifest.schema} has no "${newest.field}" field, which run "${newest.id}" uses. Change the schema to ${newest.schema}.`,
    );
  }
  if (manifest.withheld !== undefined && manifest.schema < "receipts.manifest/5") {
    throw new Error(
      `/schema: ${manifest.schema} has no "withheld" field. Change the schema to receipts.manifest/5.`,
    );
  }
}

/**
 * Returns the newest schema version that the runs require, with a run and a field that require it. Returns undefined if
 * version 1 is sufficient.
 */
function findNewestField(runs: readonly Run[]) {
  const recorded = runs.find((run) => run.recorded);
  if (recorded)
    return { id: recorded.id, field: "recorded", schema: "receipts.manifest/7" } as const;
  for (const run of runs) {
    const field = findV5Field(run);
    if (field !== undefined) return { id: run.id, field, schema: "receipts.manifest/5" } as const;
  }
  for (const run of runs) {
    const field = findV4Field(run);
    if (field !== undefined) return { id: run.id, field, schema: "receipts.manifest/4" } as const;
  }
  for (const run of runs) {
    const field = (["observed", "timeout"] as const).find((name) => run[name] !== undefined);
    if (field !== undefined) return { id: run.id, field, schema: "receipts.manifest/3" } as const;
  }
  const publishingRun = runs.find(({ materials }) =>
    materials.some(({ publish }) => publish !== undefined),
  );
  return (
    publishingRun &&
    ({ id: publishingRun.id, field: "publish", schema: "receipts.manifest/2" } as const)
  );
}

function findIdWithoutSlash(runs: readonly Run[]): string | undefined {
  return runs
    .flatMap(({ id, materials }) => [id, ...materials.flatMap(({ from }) => from ?? [])])
    .find((id) => !id.includes("/"));
}

function findV5Field(run: Run): string | undefined {
  if (run.environment?.some(({ inOutputs }) => inOutputs)) return "environment[].inOutputs";
  if (run.byproducts.some(({ publish }) => publish)) return "byproducts[].publish";
  return (["inputRule", "outputRule", "unread"] as const).find((name) => run[name] !== undefined);
}

function findV4Field(run: Run): string | undefined {
  if (run.products.some(({ publish }) => publish !== undefined)) return "products[].publish";
  return Object.keys(runV4Fields).find((name) => Reflect.get(run, name) !== undefined);
}
