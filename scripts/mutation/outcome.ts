import type { MutationCounts } from "@receipts/formats/site/stress-tests.ts";
import type { StrykerReport } from "./stryker.ts";

/** A target's counts in `results.json`: `kernel` is the target, `faults` counts its mutants and `endless` the timeouts. */
export type MutationOutcome = Omit<MutationCounts[number], "version" | "lines">;

/** The percentage of mutants that the tests must detect. */
const detectedPercentMin = 90;

/**
 * Counts the mutants in a report as Stryker's score does: a mutant that no test covers has survived, and one that was
 * ignored or made the test runner itself fail is left out.
 */
export function countMutants(target: string, { files }: StrykerReport): MutationOutcome {
  const statuses = Object.values(files).flatMap(({ mutants }) => mutants.map((it) => it.status));
  const count = (status: (typeof statuses)[number]) =>
    statuses.filter((each) => each === status).length;
  const killed = count("Killed");
  const endless = count("Timeout");
  const survived = count("Survived") + count("NoCoverage");
  return { kernel: target, faults: killed + endless + survived, killed, endless, survived };
}

/** Returns the titles in a target's skip list that match no test or `describe` block in the report. */
export function findUnknownTitles(
  skipped: readonly string[],
  { testFiles }: StrykerReport,
): readonly string[] {
  // The report names a test by its path, such as "append > rejects an empty draft".
  const paths = Object.values(testFiles).flatMap(({ tests }) =>
    tests.map(({ name }) => ` > ${name} > `),
  );
  return skipped.filter((title) => !paths.some((path) => path.includes(` > ${title} > `)));
}

/** Returns a message if the tests detect too few mutants, or if the target has none. */
export function checkScore({ kernel, faults, survived }: MutationOutcome): string | undefined {
  if (faults === 0) return `${kernel}: no mutant was tested`;
  const detectedPercent = (100 * (faults - survived)) / faults;
  if (detectedPercent >= detectedPercentMin) return undefined;
  return `${kernel}: ${detectedPercent.toFixed(1)}% of the mutants are detected, below the minimum of ${detectedPercentMin}%`;
}

/** Returns the counts as one line. */
export function formatOutcome({
  kernel,
  faults,
  killed,
  endless,
  survived,
}: MutationOutcome): string {
  return `${kernel}: ${faults} mutants, ${killed} killed, ${endless} timed out, ${survived} survived`;
}
