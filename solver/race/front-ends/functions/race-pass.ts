import type { Race } from "@receipts/formats/solver/race.ts";
import { runsMaxDefault } from "../../common/limits.ts";
import type { RaceSchema } from "../../database/schema.ts";
import {
  createExceptionCheck,
  createSerialChecker,
  type SerialOptions,
  withDefaultRules,
} from "../../drivers/serial.ts";
import { buildRaceResult } from "../../result/build-result.ts";
import { withChangedTables } from "../../result/changed-tables.ts";
import { errorRule, type ResultRule } from "../../result/race-result.ts";
import { getMaskedColumnsNote } from "../../result/text/masked-columns.ts";
import type { RaceDatabaseState } from "../../scheduler/database-state.ts";
import type { RaceCall } from "../../scheduler/participant.ts";
import type { RaceMode } from "../../scheduler/race-mode.ts";
import type { VaryingValues } from "../../scheduler/varying.ts";
import type { LevelOptions, RuleChecker } from "../../search/options.ts";
import { type ExploredLevel, isPassingExploration } from "../../search/race-level.ts";
import type { PgDriver } from "./application-driver.ts";
import { createExpectedErrorMatcher } from "./expected-errors.ts";
import { trackParticipation } from "./participation.ts";
import { createRuleCheck, type RuleCheck } from "./rule.ts";
import type { RaceOptions } from "./types.ts";

/** The default size of the pool that each call receives, as in `pg`. */
export const defaultPoolSize = 10;

/** The source file, title and rule name to record in the result of a race that is published on the site. */
export type RaceLabels = Pick<Race, "source" | "title"> & {
  /** The rule's name. */
  readonly rule: string;
};

export type CallsRaceResult = {
  readonly race: Race;
  readonly runs: number;
  /** Whether the result is that of the pass in which the parallel queries of a call run in reverse order. */
  readonly isReversed?: boolean;
  /** The reasons why calls are blocked indefinitely. */
  readonly notes: readonly string[];
  /** Notes on behavior of the calls that the race does not fully explore. */
  readonly unexploredNotes: readonly string[];
  /**
   * An error message if a call sent no statement, in which case the race proves nothing. `failingCallError` is the
   * same for a call that failed in every interleaving.
   */
  readonly silentCallError: string | undefined;
  readonly failingCallError: string | undefined;
};

export type RaceCallsOptions = RaceOptions & {
  /** Called with the partial result when an interleaving fails while the race is still running. */
  readonly onViolation?: (race: Race) => void;
  readonly mode?: RaceMode;
};

export type RaceRequest = RaceCallsOptions & { readonly labels: RaceLabels | undefined };

/**
 * How the calls' statements reach the scheduler: through the pool that each call is given, or through the PostgreSQL
 * proxy.
 */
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
): Promise<Omit<CallsRaceResult, "unexploredNotes">> {
  const { labels, rule, isolation = "read committed", runs: runsMax = runsMaxDefault } = request;
  const callNames = Object.keys(request.calls);
  const varying: VaryingValues = { columns: new Set(), positions: new Set() };
  const isExpectedError = createExpectedErrorMatcher(request.expectedErrors);
  const serialOptions = { level: isolation, varying, before, isExpectedError, ...limits };
  const failedRules: ResultRule[] = [];
  const notes = new Set<string>();
  const ruleName = labels?.rule ?? "the rule";
  const checkRule =
    rule && createRuleCheck(dbState, { callNames, rule, failureMessage: ruleName, driver });
  const checkRules =
    checkRule === undefined
      ? createSerialChecker(dbState, calls, serialOptions)
      : createChecker(dbState, calls, { ...serialOptions, checkRule, failedRules });
  const participation = trackParticipation(callNames);
  const buildResult = (levelResult: ExploredLevel) => {
    const resultHeader = {
      source: labels?.source ?? { path: callNames.join(", "), sha256: "0".repeat(64) },
      title: labels?.title ?? "",
      transactions: callNames,
      rules: [...failedRules],
    };
    const result = buildRaceResult(
      dbState,
      resultHeader,
      [{ level: isolation, ...levelResult }],
      varying,
    );
    return rule === undefined ? withDefaultRules(result) : result;
  };
  const exploredLevel = await explore({
    ...serialOptions,
    checkRules: participation.wrapChecker(checkRules),
    isExhaustive: false,
    runsMax,
    stopsAtFirst: request.first,
    onViolation: (levelResult) => request.onViolation?.(buildResult(levelResult)),
    onOutcome: (end) => checkRule?.onOutcome(end),
    onStuck: (reasons) => {
      for (const reason of reasons) notes.add(reason);
    },
  });
  if (labels !== undefined && failedRules.length === 0)
    failedRules.push({ name: labels.rule, sql: null });
  const levelNotes = getLevelNotes(exploredLevel, checkRule, dbState.schema, varying);
  const race = buildResult({ ...exploredLevel, notes: levelNotes });
  return {
    race: labels === undefined ? race : withChangedTables(race),
    runs: exploredLevel.runs,
    notes: [...notes],
    silentCallError: participation.getSilentCallError(),
    failingCallError: participation.getFailingCallError(),
  };
}

/** Returns the notes of a level. One that passes also says what its rule did not check. */
function getLevelNotes(
  level: ExploredLevel,
  checkRule: RuleCheck | undefined,
  schema: RaceSchema,
  varying: VaryingValues,
): ExploredLevel["notes"] {
  if (!isPassingExploration(level)) return level.notes;
  if (checkRule !== undefined) return checkRule.getLevelNotes(level);
  return [
    ...(level.notes ?? []),
    ...getMaskedColumnsNote(schema, varying, schema.timeAndUuidColumns),
  ];
}

type CheckerOptions = SerialOptions & {
  readonly checkRule: RuleCheck;
  /** Collects one rule for each distinct failure message. */
  readonly failedRules: ResultRule[];
};

/** Creates a rule checker that counts each distinct failure message as a separate rule. */
function createChecker(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: CheckerOptions,
): RuleChecker {
  const { checkRule, failedRules } = options;
  const hasUnexpectedError = createExceptionCheck(dbState, calls, options);
  return async (executed) => {
    // Check the rule first, because running the serial orders for comparison resets the database.
    const name = await checkRule.check(executed);
    if (name === undefined && !(await hasUnexpectedError(executed))) return [];
    const failed = name === undefined ? errorRule : { name, sql: null };
    const index = failedRules.findIndex((rule) => rule.name === failed.name);
    return [index < 0 ? failedRules.push(failed) - 1 : index];
  };
}
