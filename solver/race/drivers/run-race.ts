import { retryWithoutFailedAssumptions } from "../common/assumptions.ts";
import type { Note } from "../common/note.ts";
import { buildRaceResult } from "../result/build-result.ts";
import { errorRule, type RaceResult, type ResultRule, serialRule } from "../result/race-result.ts";
import type { VaryingValues } from "../scheduler/varying.ts";
import { type ExploredLevel, isPassingExploration } from "../search/race-level.ts";
import type { RaceBackend, RaceRun, RaceSettings, RuleCheck } from "./backend.ts";
import { createChecker } from "./checker.ts";
import { type CallCoverage, findUncommitted, findUntestedCall, trackCoverage } from "./coverage.ts";

type RacedLevel = Parameters<typeof buildRaceResult>[2][number];

/** What the levels of a race have found so far. It is discarded when the race starts again. */
type Findings = {
  readonly varying: VaryingValues;
  /** The listed rules, followed by the others in the order in which they were first broken. */
  readonly rules: ResultRule[];
  readonly levels: RacedLevel[];
  readonly stuckReasons: Set<string>;
};

/** Races a backend's calls from its database state, and starts again if an assumption about the whole race fails. */
export function runRace(backend: RaceBackend, settings: RaceSettings): Promise<RaceRun> {
  let pendingReport = settings.onViolation;
  const onViolation = (race: RaceResult) => {
    pendingReport?.(race);
    pendingReport = undefined;
  };
  return retryWithoutFailedAssumptions("race", backend.failed ?? new Set(), () =>
    raceLevels(backend, { ...settings, onViolation: pendingReport && onViolation }),
  );
}

/** Runs the stages of a race: for each level the checker, the search, the coverage and the notes; then the result. */
async function raceLevels(backend: RaceBackend, settings: RaceSettings): Promise<RaceRun> {
  const findings = createFindings(backend);
  const { varying, rules, levels, stuckReasons } = findings;
  const { runsMax, isExhaustive = false, stopsAtFirst, onRun, onViolation } = settings;
  let untested: RaceRun["untested"];
  for (const level of settings.levels) {
    const checker = createChecker(backend, { level, varying }, rules);
    const coverage = trackCoverage(backend.calls, backend.coverage);
    const stuck = new Set<string>();
    const explored = await backend.explore({
      ...{ level, varying, runsMax, isExhaustive, stopsAtFirst },
      before: backend.before,
      connectionsMax: backend.connectionsMax,
      checkRules: (executed) => {
        coverage.record(executed);
        return checker.checkRules(executed);
      },
      onOutcome: checker.onOutcome,
      onStuck: (reason) => stuck.add(reason),
      onRun: (runs) => onRun?.(level, runs),
      onViolation: (partial) =>
        onViolation?.(buildResult(backend, settings, findings, [{ level, ...partial }])),
    });
    untested = findUntestedCall(coverage.calls, explored, backend.coverage);
    const notes = assembleNotes(backend, explored, checker, { calls: coverage.calls, stuck });
    levels.push({ level, ...explored, notes });
    for (const reason of stuck) stuckReasons.add(reason);
    if (untested !== undefined || (explored.isBroken && stopsAtFirst)) break;
  }
  const race = buildResult(backend, settings, findings, levels);
  return {
    race,
    runs: levels.reduce((sum, { runs }) => sum + runs, 0),
    stuckReasons: [...stuckReasons],
    untested: untested ?? findUncommitted(race, backend.coverage),
  };
}

function createFindings({ rules }: RaceBackend): Findings {
  return {
    varying: { columns: new Set(), positions: new Set() },
    rules: [...(rules?.listed ?? [serialRule])],
    levels: [],
    stuckReasons: new Set(),
  };
}

/** Returns the notes of a level. One that passes also says what was not checked, the most serious first. */
function assembleNotes(
  { notes: options = {} }: RaceBackend,
  level: ExploredLevel,
  checker: Omit<RuleCheck, "check">,
  { calls, stuck }: { readonly calls: readonly CallCoverage[]; readonly stuck: Set<string> },
): readonly Note[] {
  const stuckNotes = options.listsStuckCalls ? [...stuck].map((reason) => `${reason}.`) : [];
  const searchNotes = [...stuckNotes.sort(), ...(level.notes ?? [])];
  if (!isPassingExploration(level)) return [...searchNotes, ...(checker.getFailureNotes?.() ?? [])];
  const { untested = [], inconclusive = [], unchecked = [] } = checker.getPassNotes(level);
  return [
    ...untested,
    ...searchNotes,
    ...inconclusive,
    ...(options.getCallNotes?.(calls) ?? []),
    ...unchecked,
    ...(options.scope === undefined ? [] : [options.scope]),
  ];
}

function buildResult(
  { dbState, title, calls }: RaceBackend,
  { source }: RaceSettings,
  { rules, varying }: Findings,
  levels: readonly RacedLevel[],
): RaceResult {
  const header = { source, title, transactions: calls.map(({ name }) => name), rules: [...rules] };
  const race = buildRaceResult(dbState, header, levels, varying);
  // A pass that was discarded may have been the only one to break `errorRule`.
  const isErrorRuleUnused =
    rules.at(-1) === errorRule &&
    race.nodes.every((node) => Array.isArray(node) || !node.broken.includes(rules.length - 1));
  return isErrorRuleUnused ? { ...race, rules: rules.slice(0, -1) } : race;
}
