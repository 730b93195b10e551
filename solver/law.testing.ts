import fc from "fast-check";

/** Fixed seeds, so that a failure repeats on every machine. */
const seeds = [1, 1986];

/**
 * Checks a law with the fixed seeds and the run's seed (TEST_SEED), which a failure prints with its smallest case.
 * `reached` asserts which cases came up. It runs after the fixed seeds, so chance never fails it.
 */
export function assertLaw<Values>(
  law: fc.IProperty<Values>,
  {
    numRuns = 100,
    reached = () => {},
  }: { readonly numRuns?: number; readonly reached?: () => void } = {},
): void {
  const each = Math.ceil(numRuns / (seeds.length + 1));
  for (const seed of seeds) fc.assert(law, { numRuns: each, seed });
  reached();
  fc.assert(law, { numRuns: each });
}
