import * as z from "zod";
import { digestSchema } from "./digest.ts";

/** How a recorded result was obtained. A run that was converted, instead of executed, has no date and no machine. */
export const recordedSchema = z.strictObject({
  /** Whether the command could use the network. */
  network: z.literal(true).optional(),
  /** Whether the inputs may change without failing the run. */
  historical: z.literal(true).optional(),
  /** The day of the execution, in UTC. */
  date: z
    .string()
    .regex(/^\d{4}-\d\d-\d\d$/, "a date such as 2026-01-31")
    .optional(),
  /** The commit that was checked out. `clean` is false if an input differed from it. */
  commit: z
    .strictObject({
      sha: z.string().regex(/^[0-9a-f]{40,64}$/, "a full commit hash"),
      clean: z.boolean(),
    })
    .optional(),
  machine: z
    .strictObject({ processor: z.string(), cores: z.int().positive(), system: z.string() })
    .optional(),
  /**
   * The directories that the command listed, each with the digests of the names in it that are not inputs. An `ignored`
   * entry may be absent. They are never published, because a name can be guessed.
   */
  listings: z
    .array(
      z.strictObject({
        directory: z.string(),
        entries: z.array(z.string()),
        ignored: z.array(z.string()).optional(),
      }),
    )
    .optional(),
  /**
   * The package files, whose edits only warn. Release 0.7.0 also wrote a digest as `rest`, which now matters only to
   * the seal.
   */
  upgradable: z.array(z.strictObject({ name: z.string(), rest: z.string().optional() })).optional(),
  /**
   * The digest of the command, the variables and the digests of all files, which `accept` writes. No execution would
   * notice that one of them was edited or merged. It is not published if the run has a withheld file or variable, or a listing.
   */
  seal: digestSchema.optional(),
});
