import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import { getPasses, isBroken } from "@receipts/formats/solver/race-walk.ts";
import { overlapLabel } from "./search-text.ts";

/** Returns the counts that differ from an earlier result, at the levels that both have. */
export function compareRaces(earlier: Race, current: Race): readonly string[] {
  const levelPairs = current.levels.flatMap((level) => {
    const before = earlier.levels.find((one) => one.level === level.level);
    return before === undefined ? [] : [{ before, level }];
  });
  if (levelPairs.length === 0) return ["the earlier result has none of these isolation levels"];
  return levelPairs.flatMap(({ before, level }) => {
    const [expectedCounts, actualCounts] = [
      formatCounts(earlier, before),
      formatCounts(current, level),
    ];
    if (expectedCounts !== actualCounts && !isNowDecided(before, level)) {
      return [`${level.level}: expected ${expectedCounts}, found ${actualCounts}`];
    }
    const [[, earlierPass], [, pass]] = [getPasses(before), getPasses(level)];
    if (pass === undefined) return [];
    // A stored result from a version without the second pass implicitly expects that pass to find no violation.
    if (earlierPass === undefined && !pass.outcomes.some(isBroken)) return [];
    const expected = earlierPass === undefined ? "none broken" : formatCounts(earlier, earlierPass);
    const actual = formatCounts(current, pass);
    return expected === actual
      ? []
      : [`${level.level}, ${overlapLabel}: expected ${expected}, found ${actual}`];
  });
}

/** Returns whether a previously undecided level now has counts, and the same verdict as before. */
function isNowDecided(before: RaceLevel, current: RaceLevel): boolean {
  const isSame = before.outcomes.some(isBroken) === current.outcomes.some(isBroken);
  return before.orders === null && current.orders !== null && isSame;
}

/** Renders a level's counts with the names of transactions and rules. */
function formatCounts(race: Race, { orders, broken, outcomes, undecided }: RaceLevel): string {
  if (orders === null) return `no counts (${undecided})`;
  const ends = outcomes.map(({ ends: each, broken: rules, orders: number, statuses }) => {
    const participantEnds = race.transactions
      .map((name, index) => `${name} ${each[index]}`)
      .join(", ");
    const brokenRules = rules.map((rule) => `, "${race.rules[rule]?.name}" broken`).join("");
    return `${number}: ${participantEnds}${statuses === undefined ? "" : ` (${statuses.join(", ")})`}${brokenRules}`;
  });
  return `${broken} of ${orders} interleavings broken (${ends.sort().join("; ")})`;
}
