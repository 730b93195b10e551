import { appendFileSync, readFileSync } from "node:fs";
import { z } from "zod";

/** A line of the log through which the test process reports to `npm run mutation`. */
const trialSchema = z.discriminatedUnion("kind", [
  /** A test was skipped, because the kernel lists these titles of it or of the blocks around it. */
  z.strictObject({ kind: z.literal("skipped"), titles: z.array(z.string()) }),
  /** A test runs through these faults; it was tried with those that no test had noticed so far. */
  z.strictObject({ kind: z.literal("reached"), numbers: z.array(z.int()) }),
  /** A test noticed the fault: it failed, or something in it did not end. */
  z.strictObject({
    kind: z.literal("noticed"),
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
