import { setTimeout as sleep } from "node:timers/promises";
import { AssumptionError } from "../../common/assumptions.ts";
import { UndecidedError } from "../../common/problem.ts";
import { isFinished } from "../../common/undecided.ts";
import type { LevelOptions, RuleChecker } from "../../search/options.ts";
import { type ExploredLevel, raceLevel } from "../../search/race-level.ts";
import { toStatementShape } from "../../sql/literals.ts";
import {
  allowPollers,
  endInterleaving,
  resetDatabase,
  throwPendingError,
  watchIdle,
} from "./between-interleavings.ts";
import { getProxyNotes } from "./proxy-notes.ts";
import { type ProxyState, UnattributedStatementError } from "./proxy-state.ts";
import type { ProxyRaceState } from "./race-state.ts";
import { chooseSilenceWaitMode, warmUp } from "./warm-up.ts";

/**
 * Explores one isolation level through the proxy. Throws `AssumptionError` if it had to adapt to unexpected behavior
 * of the application.
 */
export async function exploreProxied(
  raceState: ProxyRaceState,
  options: LevelOptions,
): Promise<ExploredLevel> {
  const { proxy, dbState, calls, pacing, constantTables } = raceState;
  const checkRules: RuleChecker = (executed) => {
    constantTables.record(executed);
    raceState.options.sharedWatch?.record(executed);
    return options.checkRules(executed);
  };
  const onUnexpectedRun = () => {
    if (canHideConstantQueries(raceState) && constantTables.explainsLastRun())
      hideConstantQueriesAndRestart(raceState);
  };
  proxy.level = options.level;
  const graph = { steps: [], end: undefined };
  let levelResult: ExploredLevel = { graph, undecided: undefined, runs: 0, isBroken: false };
  try {
    allowPollers(proxy, raceState.idleStatements, dbState.schema);
    raceState.warmUpRuns ??= await warmUp(raceState, options);
    if (dbState.mode.replay?.schedule.skipsConstantQueries && canHideConstantQueries(raceState))
      hideConstantQueriesAndRestart(raceState);
    pacing.silenceWaitMode = chooseSilenceWaitMode(raceState);
    const sharesMemory = proxy.isShared;
    levelResult = await raceLevel(dbState, calls, {
      ...options,
      checkRules,
      outsideDependence: getOutsideDependence(proxy),
      onFailedAssumption: ({ assumption, evidence }) => {
        if (assumption === "tablesIndependent" && evidence !== undefined) onUnexpectedRun();
      },
    });
    throwPendingError(proxy);
    const passes = [levelResult, levelResult.overlap];
    if (passes.some((pass) => pass?.undecided?.code === "not_deterministic")) onUnexpectedRun();
    if (needsIdleCheck(levelResult, options)) await assertIdleAndUnchanged(raceState);
    if (proxy.isShared && !sharesMemory) throw new AssumptionError("clientsSeparate");
  } catch (error) {
    await forgetThrownFailure(proxy, error);
    if (!(error instanceof UndecidedError)) throw error;
    if (error instanceof UnattributedStatementError) await adaptToUnattributed(raceState, error);
    if (isFinished(levelResult.undecided))
      levelResult = { ...levelResult, undecided: error.reason };
  }
  const undecided = levelResult.undecided ?? levelResult.overlap?.undecided;
  return {
    ...levelResult,
    notes: [...(levelResult.notes ?? []), ...getProxyNotes(raceState, undecided?.code)],
  };
}

/**
 * Throws if a table that was assumed to be constant has been written. If an unattributed statement (one that no
 * running call accounts for) was tolerated only because of that assumption, throws that statement's error. Otherwise
 * throws `AssumptionError`.
 */
export function assertConstantTablesUnchanged(raceState: ProxyRaceState): void {
  const { proxy, constantTables, failed, toleratedStatement } = raceState;
  if (!failed.has("queriesRecur") || !constantTables.isOutdated()) return;
  proxy.classify = constantTables.createClassifier();
  const isStillTolerated =
    toleratedStatement === undefined ||
    proxy.classify(toleratedStatement.text).join() === "catalog";
  if (!isStillTolerated) throw toleratedStatement;
  throw new AssumptionError("tablesConstant", { subject: constantTables.count() });
}

/** Keeps a failed assumption that has ended an interleaving from ending the next attempt too. */
async function forgetThrownFailure(proxy: ProxyState, error: unknown): Promise<void> {
  if (!(error instanceof AssumptionError) || error !== proxy.pendingError) return;
  await endInterleaving(proxy);
  proxy.pendingError = undefined;
}

/** A search that has stopped early may have checked its rule before a late statement arrived, which restarts the race. */
function needsIdleCheck({ undecided }: ExploredLevel, { stopsAt }: LevelOptions): boolean {
  const hasStoppedEarly = stopsAt === "early report" && undecided?.code === "first_violation";
  return hasStoppedEarly || isFinished(undecided);
}

function getOutsideDependence({ isShared }: ProxyState): "known" | "possible" {
  return isShared ? "known" : "possible";
}

function canHideConstantQueries({ options, failed }: ProxyRaceState): boolean {
  return options.hasSeparateMemory && !failed.has("queriesRecur");
}

function hideConstantQueriesAndRestart(raceState: ProxyRaceState): never {
  raceState.proxy.classify = raceState.constantTables.createClassifier();
  Object.assign(raceState, { unattributedStatement: undefined, warmUpRuns: undefined });
  throw new AssumptionError("queriesRecur");
}

/**
 * Restarts the race if an unattributed statement only reads constant tables, or may come from a call that the proxy
 * did not wait for.
 */
async function adaptToUnattributed(
  raceState: ProxyRaceState,
  unattributed: UnattributedStatementError,
): Promise<void> {
  const { proxy, options, constantTables, pacing } = raceState;
  const isHarmless =
    canHideConstantQueries(raceState) &&
    constantTables.createClassifier()(unattributed.text).join() === "catalog";
  if (!isHarmless && pacing.silenceWaitMode === "always") return;
  // Let the work that sent the statement finish.
  await endInterleaving(proxy);
  await watchIdle(proxy, options.watchMs);
  proxy.pendingError = undefined;
  raceState.toleratedStatement = isHarmless ? unattributed : undefined;
  if (isHarmless) hideConstantQueriesAndRestart(raceState);
  raceState.unattributedStatement = unattributed;
  throw new AssumptionError("callsWait", { subject: raceState.failed.has("queriesRecur") });
}

/** Throws if the last interleaving changed the schema or a constant table, or if the application does not become idle. */
async function assertIdleAndUnchanged(raceState: ProxyRaceState): Promise<void> {
  const { proxy, dbState, options, pacing, unattributedStatement } = raceState;
  await (options.sharedWatch?.finish() ?? sleep(2 * options.watchMs));
  await endInterleaving(proxy);
  throwPendingError(proxy);
  await resetDatabase(proxy, dbState);
  assertConstantTablesUnchanged(raceState);
  if (unattributedStatement === undefined) return;
  // The race was restarted with waits for the proxy's traffic to stop. If the unattributed statement still could not
  // be attributed to a call, no call sent it.
  const hasParallelOrLateWork = pacing.parallelCallNames.size + pacing.lateCallNames.size > 0;
  const wasScheduled = pacing.scheduledShapes.has(toStatementShape(unattributedStatement.text));
  if (!hasParallelOrLateWork || !wasScheduled) throw unattributedStatement;
}
