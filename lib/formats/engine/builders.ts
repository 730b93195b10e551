import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";
import { digest, verdicts } from "./manifest.ts";

const builderSchema = z.strictObject({
  system: z.string(),
  release: z.string(),
  architecture: z.string(),
  node: z.string(),
  /** The page that shows its log; `null` outside of a workflow. */
  log: z.string().nullable(),
  /** The verdict on each row, in the manifest's order: `good` is byte for byte the accepted result. */
  runs: z.array(
    z.strictObject({
      id: z.string(),
      verdict: z.enum(verdicts),
    }),
  ),
});

/**
 * The independent verdicts of different machines on one manifest. The first machine built the site. This
 * document differs from build to build.
 */
export const buildersSchema = z.strictObject({
  schema: z.literal("receipts.builders/1"),
  volatile: z.literal(true),
  manifest: digest,
  builders: z.array(builderSchema).min(1),
});

export type Builders = z.infer<typeof buildersSchema>;

export function encodeBuilders(builders: Builders): string {
  return encodeWith(buildersSchema, builders);
}

/** Reads what a builder left. Throws an error that names the field. */
export function decodeBuilders(text: string): Builders {
  return buildersSchema.parse(JSON.parse(text));
}
