import { setTimeout as sleep } from "node:timers/promises";
import { toStatementShape } from "../explore/varying.ts";
import { UndecidedError } from "../problem.ts";
import {
  type ExploredLevel,
  type LevelOptions,
  type RuleChecker,
  raceLevel,
} from "../race-level.ts";
import { endInterleaving, resetDatabase, throwPendingError } from "./between-interleavings.ts";
import { allowPollers, watchIdle } from "./pollers.ts";
import type { CallPacing } from "./proxied-call.ts";
import { getProxyNotes } from "./proxy-notes.ts";
import { UnattributedStatementError } from "./proxy-state.ts";
import { type ProxyRaceState, StartOverError } from "./race-state.ts";
import { warmUp } from "./warm-up.ts";

export type ProxiedLevelResult = ExploredLevel & { readonly isBroken: boolean };

const emptyResult: ProxiedLevelResult = {
  graph: { steps: [], end: undefined },
  undecided: undefined,
  runs: 0,
  isBroken: false,
};

/**
 * Explores one isolation level through the proxy. Throws `StartOverError` if it had to adapt to unexpected behavior of
 * the application.
 */
export async function exploreProxied(
  raceState: ProxyRaceState,
  options: LevelOptions,
): Promise<ProxiedLevelResult> {
  const { proxy, dbState, calls, pacing, constants } = raceState;
  const checkRules: RuleChecker = (executed) => {
    constants.record(executed);
    return options.checkRules(executed);
  };
  const onSurprise = () => {
    if (canHideConstantQueries(raceState) && constants.explainsLastRun())
      hideConstantQueriesAndRestart(raceState);
  };
  proxy.level = options.level;
  let levelResult = emptyResult;
  try {
    allowPollers(proxy, raceState.idleStatements, dbState.schema);
    raceState.warmUp ??= await warmUp(raceState, options);
    pacing.waits = chooseSilenceWaits(raceState);
    const sharesMemory = proxy.isShared;
    levelResult = await raceLevel(dbState, calls, {
      ...options,
      checkRules,
      sharesMemory,
      onSurprise,
    });
    throwPendingError(proxy);
    const passes = [levelResult, levelResult.overlap];
    if (passes.some((pass) => pass?.undecided?.code === "not_deterministic")) onSurprise();
    if (levelResult.undecided === undefined) await checkIdle(raceState);
    if (proxy.isShared && !sharesMemory) throw new StartOverError();
  } catch (error) {
    if (!(error instanceof UndecidedError)) throw error;
    if (error instanceof UnattributedStatementError) await adaptToUnattributed(raceState, error);
    levelResult = { ...levelResult, undecided: levelResult.undecided ?? error.reason };
  }
  const undecided = levelResult.undecided ?? levelResult.overlap?.undecided;
  return {
    ...levelResult,
    notes: [...(levelResult.notes ?? []), ...getProxyNotes(raceState, undecided?.code)],
  };
}

/**
 * Throws if a table that was assumed to be constant has been written. If a tolerated unattributed statement read that
 * table, its error is thrown, and otherwise `StartOverError`.
 */
export function checkConstants({
  proxy,
  constants,
  hidesConstants,
  toleratedStatement,
}: ProxyRaceState): void {
  if (!hidesConstants || !constants.isOutdated()) return;
  proxy.classify = constants.classifier();
  const isStillTolerated =
    toleratedStatement === undefined ||
    proxy.classify(toleratedStatement.text).join() === "catalog";
  throw isStillTolerated ? new StartOverError() : toleratedStatement;
}

function chooseSilenceWaits({ unattributed, pacing }: ProxyRaceState): CallPacing["waits"] {
  if (unattributed !== undefined || pacing.parallel.size > 0) return "always";
  return pacing.late.size > 0 ? "after the end" : "never";
}

function canHideConstantQueries({ options, hidesConstants }: ProxyRaceState): boolean {
  return options.hasSeparateMemory && !hidesConstants;
}

function hideConstantQueriesAndRestart(raceState: ProxyRaceState): never {
  raceState.proxy.classify = raceState.constants.classifier();
  Object.assign(raceState, { hidesConstants: true, unattributed: undefined, warmUp: undefined });
  throw new StartOverError();
}

/**
 * Restarts the race if an unattributed statement only reads constant tables, or may come from a call that the proxy
 * did not wait for.
 */
async function adaptToUnattributed(
  raceState: ProxyRaceState,
  unattributed: UnattributedStatementError,
): Promise<void> {
  const { proxy, options, constants, pacing } = raceState;
  const isHarmless =
    canHideConstantQueries(raceState) &&
    constants.classifier()(unattributed.text).join() === "catalog";
  if (!isHarmless && pacing.waits === "always") return;
  // Let the work that sent the statement finish.
  await endInterleaving(proxy);
  await watchIdle(proxy, options.watchMs);
  proxy.pendingError = undefined;
  raceState.toleratedStatement = isHarmless ? unattributed : undefined;
  if (isHarmless) hideConstantQueriesAndRestart(raceState);
  raceState.unattributed = unattributed;
  throw new StartOverError();
}

/** Throws if the last interleaving changed the schema or a constant table, or if the application does not become idle. */
async function checkIdle(raceState: ProxyRaceState): Promise<void> {
  const { proxy, dbState, options, pacing, unattributed } = raceState;
  await sleep(2 * options.watchMs);
  await endInterleaving(proxy);
  throwPendingError(proxy);
  await resetDatabase(proxy, dbState);
  checkConstants(raceState);
  // If waiting for the proxy to go silent did not attribute the statement to a call, it did not come from one.
  const hasParallelOrLateWork = pacing.parallel.size + pacing.late.size > 0;
  if (
    unattributed !== undefined &&
    !(hasParallelOrLateWork && pacing.shapes.has(toStatementShape(unattributed.text)))
  )
    throw unattributed;
}
