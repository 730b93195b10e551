import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";
import { digestSchema } from "./digest.ts";
import { verdicts } from "./manifest.ts";

const builderSchema = z.strictObject({
  system: z.string(),
  release: z.string(),
  architecture: z.string(),
  node: z.string(),
  /** The URL of the build's log, or `null` outside a workflow. */
  log: z.string().nullable(),
  /** The verdict on each run, in manifest order. `good` means byte-identical to the accepted result. */
  runs: z.array(
    z.strictObject({
      id: z.string(),
      verdict: z.enum(verdicts),
    }),
  ),
});

/**
 * The results of rerunning one manifest independently on several machines. The first machine is the one that built the
 * site. This document differs from build to build.
 */
export const buildersSchema = z.strictObject({
  schema: z.literal("receipts.builders/1"),
  // Marks the document as not reproducible.
  volatile: z.literal(true),
  manifest: digestSchema,
  builders: z.array(builderSchema).min(1),
});

export type BuildersReport = z.infer<typeof buildersSchema>;

export function encodeBuilders(builders: BuildersReport): string {
  return encodeWith(buildersSchema, builders);
}

/** Parses a builders report. Throws an error that names the invalid field. */
export function decodeBuilders(text: string): BuildersReport {
  return buildersSchema.parse(JSON.parse(text));
}
