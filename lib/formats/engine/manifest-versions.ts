import * as z from "zod";
import { pathSchema, runSchema } from "./run-schema.ts";

// Each version of the manifest only added fields, so the current schema reads all of them.

/** The version with which a manifest is saved. */
export const manifestVersion = "receipts.manifest/8";

export const currentManifestSchema = z.strictObject({
  schema: z.literal(manifestVersion),
  runs: z.array(runSchema),
  /** Files that a former run withheld. They are withheld in any run that uses them. This list is never published. */
  withheld: z.array(pathSchema).optional(),
});

/** A manifest of any version. */
export const manifestSchema = currentManifestSchema.extend({
  schema: z.enum([
    "receipts.manifest/1",
    "receipts.manifest/2",
    "receipts.manifest/3",
    "receipts.manifest/4",
    "receipts.manifest/5",
    "receipts.manifest/6",
    "receipts.manifest/7",
    manifestVersion,
  ]),
});

export type Manifest = z.infer<typeof manifestSchema>;
