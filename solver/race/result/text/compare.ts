import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import { getPasses, isBroken } from "@receipts/formats/solver/race-graph.ts";
import { isBoundedMessage } from "../../common/undecided.ts";
import { hasViolationDespiteEarlyStop, overlapLabel } from "./undecided-text.ts";

/**
 * Compares a race result with an earlier one, and returns a message for each verdict or count that differs. An
 * isolation level that the earlier result lacks differs if it is broken or not decided.
 */
export function compareRaces(earlier: Race, current: Race): readonly string[] {
  const findEarlier = ({ level }: RaceLevel) =>
    earlier.levels.find((candidate) => candidate.level === level);
  if (!current.levels.some(findEarlier))
    return ["the earlier result has none of these isolation levels"];
  return current.levels.flatMap((level) => {
    const earlierLevel = findEarlier(level);
    if (earlierLevel !== undefined) {
      const differences = compareLevels(earlier, earlierLevel, current, level);
      return differences.length > 0
        ? differences
        : findNewFailures(earlier, earlierLevel, current, level);
    }
    const failedPass = getPasses(level).find(
      (pass) =>
        hasViolationDespiteEarlyStop(current, pass) ||
        level.orders === null ||
        isBoundedMessage(pass.undecided),
    );
    if (failedPass === undefined) return [];
    return `${level.level}: expected none broken, found ${formatPass(current, failedPass)}. The earlier result lacks this level; to add it, save a new result with --result`;
  });
}

/** Compares both passes of an isolation level, and returns a message for the first one that differs. */
function compareLevels(
  earlier: Race,
  earlierLevel: RaceLevel,
  current: Race,
  level: RaceLevel,
): readonly string[] {
  const [expectedFirst, actualFirst] = [
    formatPass(earlier, earlierLevel),
    formatPass(current, level),
  ];
  if (expectedFirst !== actualFirst && !isNowDecided(earlierLevel, level))
    return [`${level.level}: expected ${expectedFirst}, found ${actualFirst}`];
  const [[, earlierOverlapPass], [, overlapPass]] = [getPasses(earlierLevel), getPasses(level)];
  // A result has no second pass if it has no autocommit writes, or if an older version wrote it. A missing pass is
  // taken to have no violation.
  const isNewlyBounded =
    isBoundedMessage(overlapPass?.undecided) && earlierOverlapPass === undefined;
  const isMissing = earlierOverlapPass === undefined || overlapPass === undefined;
  if (isMissing && !isNewlyBounded && !(earlierOverlapPass ?? overlapPass)?.outcomes.some(isBroken))
    return [];
  if (!isMissing && isNowDecided(earlierOverlapPass, overlapPass)) return [];
  const expected = earlierOverlapPass ? formatPass(earlier, earlierOverlapPass) : "none broken";
  const actual = overlapPass ? formatPass(current, overlapPass) : "none broken";
  return expected === actual
    ? []
    : [`${level.level}, ${overlapLabel}: expected ${expected}, found ${actual}`];
}

/** Names the rules that fail only now. Comparing counts misses them if the earlier race stopped early. */
function findNewFailures(
  earlier: Race,
  earlierLevel: RaceLevel,
  current: Race,
  level: RaceLevel,
): readonly string[] {
  const known = listFailedRules(earlier, earlierLevel);
  return [...listFailedRules(current, level)]
    .filter((name) => !known.has(name))
    .map(
      (name) =>
        `${level.level}: the rule "${name}" fails, which the earlier result does not record. To expect it, save a new result with --result`,
    );
}

function listFailedRules({ rules }: Race, level: RaceLevel): ReadonlySet<string | undefined> {
  const outcomes = getPasses(level).flatMap((pass) => pass.outcomes);
  return new Set(outcomes.flatMap(({ broken }) => broken.map((index) => rules[index]?.name)));
}

/** Returns whether a previously undecided pass now has counts, and the same verdict as before. */
function isNowDecided(earlierLevel: RaceLevel, current: RaceLevel): boolean {
  const hasSameVerdict = earlierLevel.outcomes.some(isBroken) === current.outcomes.some(isBroken);
  return earlierLevel.orders === null && current.orders !== null && hasSameVerdict;
}

/** Renders a pass's counts with the names of transactions and rules, or its verdict if it has no counts. */
function formatPass(race: Race, pass: RaceLevel): string {
  const { orders: interleavingCount, broken: brokenCount, outcomes, undecided } = pass;
  if (interleavingCount === null) {
    const verdict = hasViolationDespiteEarlyStop(race, pass) ? "a violation" : "no verdict";
    return `${verdict} and no counts (${undecided})`;
  }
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
