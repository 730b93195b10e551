import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";
import { parseKnownFields } from "../json/parse-known-fields.ts";
import { digestSchema } from "./digest.ts";

const deploySchema = z.strictObject({
  /** The digest of the deployed manifest, which pins what was published. */
  manifest: digestSchema,
  /** The commit that the deploy was built from, or `null` if it was built outside a repository. */
  commit: z.string().nullable(),
  deployedOn: z.string().regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/),
  /** The URL of that deploy's log. */
  log: z.string().nullable(),
  // The number of runs that reproduced their accepted result (`good`), and of those that could not run on the build
  // machine (`unavailable`).
  verdicts: z.strictObject({
    good: z.int().nonnegative(),
    unavailable: z.int().nonnegative(),
    /** The number of recorded runs, if there are any. */
    recorded: z.int().positive().optional(),
  }),
  /** The runs whose results differ from the previous deploy, with their new digests. */
  changed: z.array(
    z.strictObject({
      id: z.string(),
      change: z.enum(["added", "removed", "changed"]),
      products: z.array(z.strictObject({ name: z.string(), digest: digestSchema })),
    }),
  ),
});

/** Every deploy, oldest first. Each deploy copies the live history and appends itself. */
export const historySchema = z.strictObject({
  schema: z.literal("receipts.history/1"),
  // Marks the document as not reproducible.
  volatile: z.literal(true),
  deploys: z.array(deploySchema),
});

export type DeployHistory = z.infer<typeof historySchema>;

export function encodeHistory(history: DeployHistory): string {
  return encodeWith(historySchema, history);
}

/**
 * Parses a deploy history, ignoring fields that a newer commit has added. Throws an error that names the invalid
 * field.
 */
export function decodeHistory(text: string): DeployHistory {
  return parseKnownFields(historySchema, JSON.parse(text));
}
