import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import { getPasses, isBroken } from "@receipts/formats/solver/race-graph.ts";
import { overlapLabel } from "./undecided-text.ts";

/**
 * Compares a race result with an earlier one, and returns a message for each count that differs. Only the isolation
 * levels that both results contain are compared.
 */
export function compareRaces(earlier: Race, current: Race): readonly string[] {
  const levelPairs = current.levels.flatMap((level) => {
    const earlierLevel = earlier.levels.find((candidate) => candidate.level === level.level);
    return earlierLevel === undefined ? [] : [{ earlierLevel, level }];
  });
  if (levelPairs.length === 0) return ["the earlier result has none of these isolation levels"];
  return levelPairs.flatMap(({ earlierLevel, level }) => {
    const [expectedCounts, actualCounts] = [
      formatCounts(earlier, earlierLevel),
      formatCounts(current, level),
    ];
    if (expectedCounts !== actualCounts && !isNowDecided(earlierLevel, level)) {
      return [`${level.level}: expected ${expectedCounts}, found ${actualCounts}`];
    }
    const [[, earlierOverlapPass], [, overlapPass]] = [getPasses(earlierLevel), getPasses(level)];
    if (overlapPass === undefined) return [];
    // Older versions did not run the second pass, in which autocommit writes overlap. A stored result without that
    // pass is taken to expect no violation in it.
    if (earlierOverlapPass === undefined && !overlapPass.outcomes.some(isBroken)) return [];
    const expected =
      earlierOverlapPass === undefined ? "none broken" : formatCounts(earlier, earlierOverlapPass);
    const actual = formatCounts(current, overlapPass);
    return expected === actual
      ? []
      : [`${level.level}, ${overlapLabel}: expected ${expected}, found ${actual}`];
  });
}

/** Returns whether a previously undecided level now has counts, and the same verdict as before. */
function isNowDecided(earlierLevel: RaceLevel, current: RaceLevel): boolean {
  const hasSameVerdict = earlierLevel.outcomes.some(isBroken) === current.outcomes.some(isBroken);
  return earlierLevel.orders === null && current.orders !== null && hasSameVerdict;
}

/** Renders a level's counts with the names of transactions and rules. */
function formatCounts(
  race: Race,
  { orders: interleavingCount, broken: brokenCount, outcomes, undecided }: RaceLevel,
): string {
  if (interleavingCount === null) return `no counts (${undecided})`;
  const ends = outcomes.map(
    ({ ends: finalStatuses, broken: brokenRuleIndexes, orders: outcomeCount, statuses }) => {
      const participantEnds = race.transactions
        .map((name, index) => `${name} ${finalStatuses[index]}`)
        .join(", ");
      const brokenRules = brokenRuleIndexes
        .map((rule) => `, "${race.rules[rule]?.name}" broken`)
        .join("");
      return `${outcomeCount}: ${participantEnds}${statuses === undefined ? "" : ` (${statuses.join(", ")})`}${brokenRules}`;
    },
  );
  return `${brokenCount} of ${interleavingCount} interleavings broken (${ends.sort().join("; ")})`;
}
