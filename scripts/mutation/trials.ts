import { appendFileSync, readFileSync } from "node:fs";
import { z } from "zod";

/**
 * One entry of the JSON Lines log in which the test process reports its results to `npm run mutation`. Mutants are
 * identified by their numbers.
 */
const trialSchema = z.discriminatedUnion("kind", [
  /** A test was skipped, because the target lists its title or that of an enclosing block. */
  z.strictObject({ kind: z.literal("skipped"), titles: z.array(z.string()) }),
  /** A test covers these mutants. It was rerun with each one that no earlier test had detected. */
  z.strictObject({ kind: z.literal("covered"), numbers: z.array(z.int()) }),
  /** A test detected the mutant by failing or timing out. */
  z.strictObject({
    kind: z.literal("detected"),
    number: z.int(),
    how: z.enum(["killed", "timed out"]),
    test: z.string(),
  }),
]);

export type Trial = z.infer<typeof trialSchema>;

export function writeTrial(path: string, trial: Trial): void {
  appendFileSync(path, `${JSON.stringify(trial)}\n`);
}

/** Reads the log. Throws when the file does not exist. */
export function readTrials(path: string): readonly Trial[] {
  const lines = readFileSync(path, "utf8").split("\n").slice(0, -1);
  return lines.map((line) => trialSchema.parse(JSON.parse(line)));
}
