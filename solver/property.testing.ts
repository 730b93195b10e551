import fc from "fast-check";

/** Fixed seeds, so that a failure repeats on every machine. */
const seeds = [1, 1986];

/**
 * Checks a property with the fixed seeds and with the run's seed (TEST_SEED). A failure prints the seed and the shrunk
 * counterexample. `reached` asserts that the interesting cases were generated. It runs after the fixed seeds only, so
 * it cannot fail by chance.
 */
export function assertProperty<Values>(
  property: fc.IProperty<Values>,
  {
    numRuns = 100,
    reached = () => {},
  }: { readonly numRuns?: number; readonly reached?: () => void } = {},
): void {
  const runsPerSeed = Math.ceil(numRuns / (seeds.length + 1));
  for (const seed of seeds) fc.assert(property, { numRuns: runsPerSeed, seed });
  reached();
  fc.assert(property, { numRuns: runsPerSeed });
}
