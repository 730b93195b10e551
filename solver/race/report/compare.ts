import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import { isBroken, passesOf } from "@receipts/formats/solver/race-walk.ts";
import { overlapLabel } from "./search-text.ts";

/** Returns the counts that differ from an earlier result, at the levels that both have. */
export function differencesFrom(earlier: Race, now: Race): readonly string[] {
  const both = now.levels.flatMap((level) => {
    const before = earlier.levels.find((one) => one.level === level.level);
    return before === undefined ? [] : [{ before, level }];
  });
  if (both.length === 0) return ["the earlier result has none of these isolation levels"];
  return both.flatMap(({ before, level }) => {
    const [was, is] = [countsOf(earlier, before), countsOf(now, level)];
    if (was !== is && !isNowDecided(before, level)) {
      return [`${level.level}: expected ${was}, found ${is}`];
    }
    const [[, earlierPass], [, pass]] = [passesOf(before), passesOf(level)];
    if (pass === undefined) return [];
    // A result from before the second pass existed expects that pass to find nothing.
    if (earlierPass === undefined && !pass.outcomes.some(isBroken)) return [];
    const expected = earlierPass === undefined ? "none broken" : countsOf(earlier, earlierPass);
    const found = countsOf(now, pass);
    return expected === found
      ? []
      : [`${level.level}, ${overlapLabel}: expected ${expected}, found ${found}`];
  });
}

/** Returns whether a race without counts now has them, with the verdict that it had so far. */
function isNowDecided(before: RaceLevel, now: RaceLevel): boolean {
  const isSame = before.outcomes.some(isBroken) === now.outcomes.some(isBroken);
  return before.orders === null && now.orders !== null && isSame;
}

/** Renders a level's counts with the names of transactions and rules. */
function countsOf(race: Race, { orders, broken, outcomes, undecided }: RaceLevel): string {
  if (orders === null) return `no counts (${undecided})`;
  const ends = outcomes.map(({ ends: each, broken: rules, orders: number, statuses }) => {
    const who = race.transactions.map((name, at) => `${name} ${each[at]}`).join(", ");
    const what = rules.map((rule) => `, "${race.rules[rule]?.name}" broken`).join("");
    return `${number}: ${who}${statuses === undefined ? "" : ` (${statuses.join(", ")})`}${what}`;
  });
  return `${broken} of ${orders} interleavings broken (${ends.sort().join("; ")})`;
}
