// The serial orders may have been run long before an interleaving, and a clock may have moved since. A finding is
// therefore run again, between new runs of the serial orders.

import { setTimeout as sleep } from "node:timers/promises";
import { createNondeterminismReason } from "../common/undecided.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";
import type { RuleCheck } from "./backend.ts";
import type { SerialFinding } from "./compare-calls.ts";
import { listDoubtfulTables } from "./hidden-differences.ts";
import { roundingMs } from "./masked-times.ts";
import type { KeyEvidence } from "./random-keys.ts";
import { judgeRun, mayPass } from "./serial.ts";
import type { Comparison } from "./serial-comparison.ts";
import type { SerialOptions } from "./serial-options.ts";
import {
  type Baseline,
  createSerialRunner,
  type FinishedRun,
  type SerialRunner,
} from "./serial-runs.ts";
import { isSerial } from "./serial-steps.ts";

/** The state of one isolation level's checks. `baseline` has the latest serial orders. */
type SerialCheck = SerialRunner & { readonly options: SerialOptions; baseline: Baseline };

/** What the check of one isolation level has seen besides its findings. */
type SerialObservations = {
  readonly erratic: Set<string>;
  readonly keyEvidence: KeyEvidence;
  /** The oids of the tables in which a masked value may hide a difference. */
  readonly doubtfulTables: Set<number>;
};

/** How many more times a difference must recur if chance could cause it. A stale save recurs every time. */
const chanceRepeatCount = 4;

/** Creates the check of the default rules. It confirms the first finding of each sort, and fills `observations`. */
export function createSerialCheck(
  options: SerialOptions,
  observations: SerialObservations,
): RuleCheck["check"] {
  let check: SerialCheck | undefined;
  const knownKeys = new Set<string>();
  return async (executed) => {
    // A warm-up, which is serial too, has shown its varying values by the first check.
    if (check === undefined) {
      const runner = createSerialRunner(options, observations.erratic, observations.keyEvidence);
      check = { ...runner, options, baseline: runner.createBaseline() };
    }
    const finished = await check.finish(executed);
    const found = await judge(check, finished, check.baseline);
    let finding = found;
    if (found !== undefined && executed.repeat !== undefined && !knownKeys.has(toKey(found))) {
      finding = await confirm(check, finished, found, executed.repeat);
      if (finding !== undefined) knownKeys.add(toKey(finding));
    }
    if (mayPass(finding)) {
      for (const oid of await listDoubtfulTables(finished, toComparison(check, check.baseline)))
        observations.doubtfulTables.add(oid);
    }
    return finding === undefined ? [] : [finding];
  };
}

function judge(check: SerialCheck, run: FinishedRun, baseline: Baseline) {
  return judgeRun(run, toComparison(check, baseline));
}

function toComparison(
  { options, masked, maskedReturns, erratic, keyEvidence }: SerialCheck,
  baseline: Baseline,
): Comparison {
  return { ...options, masked, maskedReturns, erratic, keyEvidence, baseline };
}

/**
 * Returns a finding if it recurs. It is dropped only if the serial orders themselves vary in what differs. Otherwise it
 * gets a `doubt`, which makes the race undecided.
 */
async function confirm(
  check: SerialCheck,
  first: FinishedRun,
  found: SerialFinding,
  repeat: () => Promise<ExecutedInterleaving>,
): Promise<SerialFinding | undefined> {
  const [earlier, before, after] = [check.baseline, check.createBaseline(), check.createBaseline()];
  // Judging a run fills a baseline with the serial orders that the run needs.
  await judge(check, first, before);
  const second = await check.finish(await repeat());
  if (found.violation.closest?.differences.some(({ mayBeChance }) => mayBeChance))
    for (let count = 0; count < chanceRepeatCount; count++)
      check.learnRepeat(second, await check.finish(await repeat()));
  // A token that is signed with the time looks like a constant until the next second.
  if (found.violation.hasConstantToken || found.violation.harm === "accepted")
    await sleep(roundingMs);
  await judge(check, second, after);
  check.baseline = after;
  learnBetween(check, before, after);
  check.learnRepeat(first, second);
  const recurring = await judge(check, second, after);
  if (isSameSort(found, recurring)) return recurring;
  learnBetween(check, earlier, after);
  if (isSerial(first.executed.steps)) check.learn(first, second);
  const remaining = await judge(check, first, earlier);
  const repeated = await judge(check, second, after);
  return isSameSort(remaining, repeated) ? repeated : withDoubt(remaining ?? found, check.options);
}

/** Findings with the same key differ from a serial order in the same places. */
function toKey({ name, violation: { harm, closest } }: SerialFinding): string {
  return JSON.stringify([name, harm, [...new Set(closest?.differences.map((one) => one.subject))]]);
}

function isSameSort(one: SerialFinding | undefined, other: SerialFinding | undefined): boolean {
  // Whether a signed token is new can depend on the clock, although the statuses recur.
  const [harm, otherHarm] = [one, other].map((finding) =>
    finding?.violation.harm === "accepted" ? "response" : finding?.violation.harm,
  );
  return one?.builtIn === other?.builtIn && harm === otherHarm;
}

function learnBetween({ learn }: SerialRunner, one: Baseline, other: Baseline): void {
  for (const [key, runs] of one.cache) {
    for (const [index, run] of runs.entries()) learn(run, other.cache.get(key)?.[index] ?? run);
  }
}

function withDoubt(finding: SerialFinding, { calls }: SerialOptions): SerialFinding {
  const subject = finding.violation.closest?.differences[0]?.subject ?? "its outcome";
  const doubt = createNondeterminismReason(
    calls[0]?.name,
    `an interleaving with the other calls differed from every serial order in ${subject}, but ended differently the next time`,
  );
  return { ...finding, violation: { ...finding.violation, doubt } };
}
