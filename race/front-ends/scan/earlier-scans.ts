// Adapts a scan that an earlier release has saved, so that its races can be compared with current ones.

import type { Scan, ScanEntry } from "@receipts/formats/solver/scan.ts";
import { omitOperation } from "./operation.ts";
import { toRoute, upgradeRoute } from "./routes.ts";
import { formatRoutes } from "./scan-document.ts";

export type Races = readonly ScanEntry[];

export type RacedPair = Pick<ScanEntry, "requests" | "pairedByTable">;

/** The races of the same routes in both scans, the worst first. */
type RaceGroup = {
  readonly key: string;
  readonly expected: Races;
  readonly found: Races;
  /** How the earlier scan was adapted. */
  readonly warnings: readonly string[];
};

type RaceJudge = {
  readonly compareSeverity: (one: ScanEntry, other: ScanEntry) => number;
  /** Returns whether a race has found nothing worse than the expected one. */
  readonly isCovered: (expected: ScanEntry, race: ScanEntry) => boolean;
  readonly formatVerdict: (race: ScanEntry) => string;
};

export function groupRaces(earlier: Scan, current: Scan, judge: RaceJudge): readonly RaceGroup[] {
  const toKey = chooseKey(earlier, current.races);
  const toSavedKey = chooseKey(earlier, earlier.races);
  const all = [...current.races, ...earlier.races];
  return [...new Set(all.map(toKey))].map((key) => {
    const select = (races: Races) =>
      omitRepeats(races.filter((race) => toKey(race) === key)).toSorted(judge.compareSeverity);
    const [expected, raced] = [select(earlier.races), select(current.races)];
    const extras = listNewExtras(expected, raced, judge);
    const chosen = raced.filter((race) => !extras.includes(race));
    // The earlier release could not have run these races. An undecided one fails all the same.
    const excused = [
      ...extras,
      ...(earlier.counts.routePairs === undefined ? listAddedRaces(expected, chosen, earlier) : []),
    ].filter(({ verdict }) => verdict !== "undecided");
    const found = raced.filter((race) => !excused.includes(race));
    const savedKeys = [...new Set(expected.map(toSavedKey))].filter((saved) => saved !== key);
    const warnings = [
      ...savedKeys.map((saved) => `compared with ${saved}, which has an id in its route`),
      ...excused
        .filter(({ verdict }) => verdict === "differs")
        .map(
          (race) =>
            `the earlier version did not race this pair; found ${judge.formatVerdict(race)}`,
        ),
    ].map((warning) => `${warning}. Save a new result with --result`);
    return {
      key,
      expected: savedKeys.length > 0 ? requireOne(expected) : expected,
      found,
      warnings,
    };
  });
}

/** Version 0.5.0 repeated a race for each id in its routes, so only one of the decided races must run again. */
function requireOne(expected: Races): Races {
  const [, ...repeats] = expected.filter(({ extra, verdict }) => !extra && verdict !== "undecided");
  return expected.map((race) => (repeats.includes(race) ? { ...race, extra: true } : race));
}

/** Lists the extra races that the expected scan lacks, as one of 0.7.0 does, unless they have found a new bug. */
function listNewExtras(expected: Races, raced: Races, { isCovered }: RaceJudge): Races {
  if (raced.length <= expected.length || expected.some(({ extra }) => extra)) return [];
  const isKnown = (race: ScanEntry) => expected.some((other) => isCovered(other, race));
  return raced.filter((race) => race.extra && (race.verdict !== "broken" || isKnown(race)));
}

/**
 * Lists the races that a version before 0.7.0 did not run, apart from broken ones: those of different requests, and those
 * of a route that it left out, as it did with a forced login. They must not fail the comparison with its result.
 */
function listAddedRaces(expected: Races, raced: Races, { leftOut }: Scan): Races {
  const wasLeftOut = (route: string) =>
    leftOut.some((other) => [other.route, toRoute(other.route)].includes(route));
  const recorded = raced.filter(({ pairedByTable }) => !pairedByTable);
  // A race that is paired by table may stand for an expected one whose requests no longer share a row.
  const surplus = raced
    .filter(({ pairedByTable }) => pairedByTable)
    .slice(Math.max(0, expected.length - recorded.length));
  return (expected.length === 0 ? raced : surplus).filter(
    ({ requests: [first, second], verdict }) =>
      (first.number !== second.number || wasLeftOut(first.route)) && verdict !== "broken",
  );
}

/** Version 0.5.0 could race and save the same pair twice. */
export function omitRepeats(races: Races): Races {
  const toKey = ({ requests, verdict, failure, brokenRules, errors }: ScanEntry) =>
    JSON.stringify([requests, verdict, failure, brokenRules, errors]);
  return [...new Map(races.map((race) => [toKey(race), race])).values()];
}

/** Returns the function that identifies a race. The routes of version 0.5.0 have no operations, and may contain ids. */
export function chooseKey(
  earlier: Scan,
  current: readonly RacedPair[],
): (pair: RacedPair) => string {
  const hasOperations = earlier.races.some(({ requests }) =>
    requests.some(({ route }) => route !== omitOperation(route)),
  );
  const mayContainIds = earlier.races.some(({ acceptedTwice }) => acceptedTwice === undefined);
  const toName = (route: string) => (hasOperations ? route : omitOperation(route));
  const routes = current.flatMap(({ requests }) => requests.map(({ route }) => toName(route)));
  const adapt = ({ number, route }: RacedPair["requests"][0]) => ({
    number,
    route: mayContainIds ? upgradeRoute(toName(route), routes) : toName(route),
  });
  return ({ requests }) => {
    const [first, second] = [adapt(requests[0]), adapt(requests[1])];
    return formatRoutes(first.route <= second.route ? [first, second] : [second, first]);
  };
}

/** Returns whether only the name of a verdict has changed. Version 0.5.0 called a double acceptance `differs`. */
export function isRenamedVerdict(expected: ScanEntry | undefined, race: ScanEntry): boolean {
  const isFromOldScan = expected?.verdict === "differs" && expected.acceptedTwice === undefined;
  return isFromOldScan && race.acceptedTwice === true;
}
