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

/** Decides one isolation level through the proxy. Throws `StartOverError` after it has adapted to the application. */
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
    if (mayHideConstants(raceState) && constants.explainsLastRun()) hideConstants(raceState);
  };
  proxy.level = options.level;
  let levelResult = emptyResult;
  try {
    allowPollers(proxy, raceState.idle, dbState.schema);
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
 * Throws if a table that was assumed to be constant is not. The error is the unattributed statement that read it, or
 * `StartOverError`.
 */
export function checkConstants({
  proxy,
  constants,
  hidesConstants,
  tolerated,
}: ProxyRaceState): void {
  if (!hidesConstants || !constants.isOutdated()) return;
  proxy.classify = constants.classifier();
  const isExcused = tolerated === undefined || proxy.classify(tolerated.text).join() === "catalog";
  throw isExcused ? new StartOverError() : tolerated;
}

function chooseSilenceWaits({ unattributed, pacing }: ProxyRaceState): CallPacing["waits"] {
  if (unattributed !== undefined || pacing.parallel.size > 0) return "always";
  return pacing.late.size > 0 ? "after the end" : "never";
}

function mayHideConstants({ options, hidesConstants }: ProxyRaceState): boolean {
  return options.areSeparate && !hidesConstants;
}

function hideConstants(raceState: ProxyRaceState): never {
  raceState.proxy.classify = raceState.constants.classifier();
  Object.assign(raceState, { hidesConstants: true, unattributed: undefined, warmUp: undefined });
  throw new StartOverError();
}

/**
 * Starts over if an unattributed statement only reads constant tables, or may come from a call that was not waited
 * for.
 */
async function adaptToUnattributed(
  raceState: ProxyRaceState,
  unattributed: UnattributedStatementError,
): Promise<void> {
  const { proxy, options, constants, pacing } = raceState;
  const isHarmless =
    mayHideConstants(raceState) && constants.classifier()(unattributed.text).join() === "catalog";
  if (!isHarmless && pacing.waits === "always") return;
  // Let the work that sent the statement finish.
  await endInterleaving(proxy);
  await watchIdle(proxy, options.watchMs);
  proxy.pendingError = undefined;
  raceState.tolerated = isHarmless ? unattributed : undefined;
  if (isHarmless) hideConstants(raceState);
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
  // Waiting for silence has not explained the statement, so it did not come from a call.
  const overlaps = pacing.parallel.size + pacing.late.size > 0;
  if (
    unattributed !== undefined &&
    !(overlaps && pacing.shapes.has(toStatementShape(unattributed.text)))
  )
    throw unattributed;
}
