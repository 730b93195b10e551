import type { Scan, ScanEntry } from "@receipts/formats/solver/scan.ts";
import { harmLabels } from "../../common/violation.ts";
import { omitOperation } from "./operation.ts";
import { toRoute, upgradeRoute } from "./routes.ts";
import { formatRoutes } from "./scan-document.ts";
import { verdictLabels } from "./scan-text.ts";

/** A difference from the expected scan. Unless it `fails` the scan, it is a warning. */
type ScanDifference = { readonly message: string; readonly fails: boolean };

const severities = { undecided: 0, good: 0, bounded: 1, differs: 2, broken: 3 } as const;

const failureSeverities = { response: 0, error: 1, data: 2 } as const;

const acceptHint = "To accept that, save a new result with --result";

/**
 * Compares a scan with an earlier one. A race is identified by its routes, because the ids and the positions of requests
 * change with the tests.
 */
export function compareScans(
  earlier: Scan,
  current: Scan,
  isStrict: boolean,
): readonly ScanDifference[] {
  const toKey = chooseKey(earlier, current.races);
  const toSavedKey = chooseKey(earlier, earlier.races);
  const all = [...current.races, ...earlier.races];
  return [...new Set(all.map(toKey))].flatMap((key) => {
    const select = (races: readonly ScanEntry[]) =>
      omitRepeats(races.filter((race) => toKey(race) === key)).toSorted(compareSeverity);
    const [expected, raced] = [select(earlier.races), select(current.races)];
    const extras = listNewExtras(expected, raced);
    const chosen = raced.filter((race) => !extras.includes(race));
    const added = [
      ...extras,
      ...(earlier.counts.routePairs === undefined ? listAddedRaces(expected, chosen, earlier) : []),
    ];
    const found = raced.filter((race) => !added.includes(race));
    const renamed = [...new Set(expected.map(toSavedKey))].filter((saved) => saved !== key);
    const differences = [
      ...pairVariants(expected, found).flatMap((sides) =>
        compareRaces(...sides, { isStrict, isMerged: renamed.length > 0 }),
      ),
      ...renamed.map(createRenameWarning),
      ...added.flatMap(getAddedPairWarning),
    ];
    return differences.map(({ message, fails }) => ({
      message: `${fails ? "" : "warning: "}${key}: ${message}`,
      fails,
    }));
  });
}

type Races = readonly ScanEntry[];

/** Lists the extra races that the expected scan lacks, as one of 0.7.0 does, unless they have found a new bug. */
function listNewExtras(expected: Races, raced: Races): Races {
  if (raced.length <= expected.length || expected.some(({ extra }) => extra)) return [];
  const isKnown = (race: ScanEntry) =>
    expected.some((other) => !compareRace(other, race, false).some(({ fails }) => fails));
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

function getAddedPairWarning(race: ScanEntry): readonly ScanDifference[] {
  if (race.verdict !== "differs" && race.verdict !== "undecided") return [];
  const message = `the earlier version did not race this pair; found ${formatVerdict(race)}. Save a new result with --result`;
  return [{ message, fails: false }];
}

/** Version 0.5.0 could race and save the same pair twice. */
function omitRepeats(races: Races): Races {
  const toKey = ({ requests, verdict, failure, brokenRules, errors }: ScanEntry) =>
    JSON.stringify([requests, verdict, failure, brokenRules, errors]);
  return [...new Map(races.map((race) => [toKey(race), race])).values()];
}

/** Separates the races of the variants that both scans have, so that a fix in one cannot hide a new bug in another. */
function pairVariants(earlier: Races, current: Races): readonly (readonly [Races, Races])[] {
  const toVariant = ({ requests }: ScanEntry) =>
    requests
      .map(({ variant }) => variant ?? "")
      .sort()
      .join();
  const [before, now] = [new Set(earlier.map(toVariant)), new Set(current.map(toVariant))];
  const toGroup = (race: ScanEntry) =>
    before.has(toVariant(race)) && now.has(toVariant(race)) ? toVariant(race) : undefined;
  return [...new Set([...current, ...earlier].map(toGroup))].map((group) => [
    earlier.filter((race) => toGroup(race) === group),
    current.filter((race) => toGroup(race) === group),
  ]);
}

function createRenameWarning(savedKey: string): ScanDifference {
  const message = `compared with ${savedKey}, which has an id in its route. Save a new result with --result`;
  return { message, fails: false };
}

/** Returns whether a scan missed requests or writes in a way that the `earlier` one did not. That fails a strict scan. */
export function isIncomplete(current: Scan, earlier?: Scan): boolean {
  const isExpected = (route: string) =>
    earlier?.leftOut.some(
      (other) =>
        [other.route, toRoute(other.route)].includes(route) && other.mayHaveWritten !== false,
    );
  if (current.leftOut.some(({ route, mayHaveWritten }) => mayHaveWritten && !isExpected(route)))
    return true;
  return (["commandFailed", "wroteBetweenRequests"] as const).some(
    (gap) => current[gap] && !earlier?.[gap],
  );
}

type RacedPair = Pick<ScanEntry, "requests" | "pairedByTable">;

/** Returns whether the `earlier` scan has more races of a pair's routes than `races`. */
export function lacksRace(earlier: Scan, pair: RacedPair, races: readonly RacedPair[]): boolean {
  const toKey = chooseKey(earlier, [pair, ...races]);
  const count = (list: readonly RacedPair[]) =>
    list.filter((race) => toKey(race) === toKey(pair)).length;
  // The pairs by table come last, so a recorded pair must not take the place of one.
  const expected = earlier.races.filter(
    (race) => !race.extra && (pair.pairedByTable || !race.pairedByTable),
  );
  return count(races) < count(omitRepeats(expected));
}

/** Returns the function that identifies a race. The routes of version 0.5.0 have no operations, and may contain ids. */
function chooseKey(earlier: Scan, current: readonly RacedPair[]): (pair: RacedPair) => string {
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

/** Sorts the worst race first. */
function compareSeverity(one: ScanEntry, other: ScanEntry): number {
  return getSeverity(other) - getSeverity(one) || other.brokenRules.length - one.brokenRules.length;
}

function getSeverity({ verdict, failure }: ScanEntry): number {
  return severities[verdict] + failureSeverities[failure ?? "response"];
}

/**
 * Compares the races of the same routes. There are several if the requests sent different statements.
 * If `isMerged`, the earlier scan repeated the races for each id, so the current one may have fewer.
 */
function compareRaces(
  earlier: readonly ScanEntry[],
  current: readonly ScanEntry[],
  { isStrict, isMerged }: { readonly isStrict: boolean; readonly isMerged: boolean },
): readonly ScanDifference[] {
  const isDecided = ({ verdict }: ScanEntry) => verdict !== "undecided";
  const [expected, found] = [earlier.filter(isDecided), current.filter(isDecided)];
  const [expectedOpen, open] = [earlier.length - expected.length, current.length - found.length];
  const differences = found.flatMap((race, index) => compareRace(expected[index], race, isStrict));
  if (open > expectedOpen)
    return [...differences, { message: `not decided. ${acceptHint}`, fails: true }];
  const isRequired = ({ extra }: ScanEntry) => !extra;
  const requiredCount = Math.min(expected.filter(isRequired).length, isMerged ? 1 : Infinity);
  if (found.length < requiredCount || (current.length === 0 && earlier.some(isRequired))) {
    const message = `an expected race was not run. Check that the scan command still sends its requests. ${acceptHint}`;
    return [...differences, { message, fails: true }];
  }
  const stillOpen = { message: "still not decided, so a violation may exist", fails: false };
  return open > 0 ? [...differences, stillOpen] : differences;
}

function compareRace(
  expected: ScanEntry | undefined,
  race: ScanEntry,
  isStrict: boolean,
): readonly ScanDifference[] {
  const was = expected === undefined ? "no finding" : formatVerdict(expected);
  const change = `expected ${was}, found ${formatVerdict(race)}`;
  const growth = getSeverity(race) - (expected === undefined ? 0 : getSeverity(expected));
  const fail = (what: string) => [{ message: `${what}. ${acceptHint}`, fails: true }];
  const newRule = race.brokenRules.find((name) => !expected?.brokenRules.includes(name));
  const newError = race.errors.find((code) => !expected?.errors.includes(code));
  // Version 0.5.0 gave a double acceptance the verdict `differs`.
  const isRenamed =
    race.acceptedTwice && expected?.verdict === "differs" && expected.acceptedTwice === undefined;
  if (growth > 0 && !isRenamed && (isStrict || race.verdict === "broken")) return fail(change);
  if (newRule !== undefined) return fail(`the rule "${newRule}" fails, which was not expected`);
  if (isStrict && newError !== undefined) return fail(`the error ${newError} was not expected`);
  if (growth > 0 && race.verdict !== "bounded") return [{ message: change, fails: false }];
  if (growth >= 0 || expected?.verdict === "bounded") return [];
  const message = `${change}. Save a new result with --result, or the finding can return unnoticed`;
  return [{ message, fails: false }];
}

function formatVerdict({ verdict, failure, acceptedTwice }: ScanEntry): string {
  if (verdict !== "broken" || failure === null || failure === "data") return verdictLabels[verdict];
  return `${verdictLabels.broken} (${harmLabels[acceptedTwice ? "accepted" : failure]})`;
}
