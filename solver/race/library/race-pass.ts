import type { Race } from "@receipts/formats/solver/race.ts";
import type { VaryingValues } from "../explore/varying.ts";
import { runsMaxDefault } from "../limits.ts";
import type { ExploredLevel, LevelOptions, RuleChecker } from "../race-level.ts";
import { buildRaceResult } from "../result/build-result.ts";
import { withChangedTables } from "../result/changed-tables.ts";
import type { RaceDatabaseState } from "../run/database-state.ts";
import type { RaceCall } from "../run/participant.ts";
import {
  createExceptionCheck,
  createSerialChecker,
  errorRule,
  type SerialOptions,
  withDefaultRules,
} from "../serial.ts";
import type { PgDriver } from "./application-driver.ts";
import { trackParticipation } from "./participation.ts";
import { createRuleCheck } from "./rule.ts";
import type { RaceOptions } from "./types.ts";

export const connectionsDefault = 10;

/** The source and labels of a published race. */
export type RaceLabels = Pick<Race, "source" | "title"> & {
  /** The rule's name. */
  readonly rule: string;
};

export type CallsRaceResult = {
  readonly race: Race;
  readonly runs: number;
  /** The reasons why calls are blocked indefinitely. */
  readonly notes: readonly string[];
  /** Notes on behavior of the calls that the race does not fully explore. */
  readonly unexplored: readonly string[];
  /** Errors that make the race prove nothing: a call sends no statement, or always fails. */
  readonly silentCallError: string | undefined;
  readonly failingCallError: string | undefined;
};

export type RaceCallsOptions = RaceOptions & {
  /** Called with the result so far, when an interleaving fails and the race goes on. */
  readonly onViolation?: (race: Race) => void;
};

export type RaceRequest = RaceCallsOptions & { readonly labels: RaceLabels | undefined };

/** How the calls reach the scheduler: through the pool that they are given, or through the proxy. */
export type RaceBackend = {
  readonly calls: readonly RaceCall[];
  readonly before: () => unknown;
  readonly explore: (options: LevelOptions) => Promise<ExploredLevel>;
  readonly driver: PgDriver;
  readonly connectionsMax?: number;
};

/** Explores the interleavings of the calls, and checks each against the test's rule. */
export async function runRacePass(
  dbState: RaceDatabaseState,
  request: RaceRequest,
  { calls, before, explore, driver, ...limits }: RaceBackend,
): Promise<Omit<CallsRaceResult, "unexplored">> {
  const { labels, rule, isolation = "read committed", runs: runsMax = runsMaxDefault } = request;
  const names = Object.keys(request.calls);
  const varying: VaryingValues = { columns: new Set(), places: new Set() };
  const serialOptions = { level: isolation, varying, before, ...limits };
  const failureMessages: string[] = [];
  const notes = new Set<string>();
  const title = labels?.rule ?? "the rule";
  const check = rule && createRuleCheck(dbState.observer, { names, rule, title, driver });
  const checkRules =
    check === undefined
      ? createSerialChecker(dbState, calls, serialOptions)
      : createChecker(dbState, calls, { ...serialOptions, check, failureMessages });
  const participation = trackParticipation(names);
  const buildResult = (levelResult: ExploredLevel) => {
    const head = {
      source: labels?.source ?? { path: names.join(", "), sha256: "0".repeat(64) },
      title: labels?.title ?? "",
      transactions: names,
      rules: failureMessages.map((name) => ({ name, sql: null })),
    };
    const result = buildRaceResult(dbState, head, [{ level: isolation, ...levelResult }], varying);
    return rule === undefined ? withDefaultRules(result) : result;
  };
  const explored = await explore({
    ...serialOptions,
    checkRules: participation.wrapChecker(checkRules),
    isEach: false,
    runsMax,
    stopsAtFirst: request.first,
    onViolation: (levelResult) => request.onViolation?.(buildResult(levelResult)),
    onStuck: (reasons) => {
      for (const each of reasons) notes.add(each);
    },
  });
  if (labels !== undefined && failureMessages.length === 0) failureMessages.push(labels.rule);
  const race = buildResult(explored);
  return {
    race: labels === undefined ? race : withChangedTables(race),
    runs: explored.runs,
    notes: [...notes],
    silentCallError: participation.getSilentCallError(),
    failingCallError: participation.getFailingCallError(),
  };
}

type CheckerOptions = SerialOptions & {
  readonly check: ReturnType<typeof createRuleCheck>;
  /** Collects the distinct failure messages, which serve as the rule names. */
  readonly failureMessages: string[];
};

/** Creates a rule checker that counts each distinct failure message as a separate rule. */
function createChecker(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: CheckerOptions,
): RuleChecker {
  const { check, failureMessages } = options;
  const isUnexpected = createExceptionCheck(dbState, calls, options);
  return async (executed) => {
    // The rule goes first, because the serial orders reset the database.
    const failureMessage =
      (await check(executed)) ?? ((await isUnexpected(executed)) ? errorRule : undefined);
    if (failureMessage === undefined) return [];
    if (!failureMessages.includes(failureMessage)) failureMessages.push(failureMessage);
    return [failureMessages.indexOf(failureMessage)];
  };
}
