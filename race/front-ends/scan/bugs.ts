// Groups the findings of a scan by their cause.

import { getPasses, isBroken } from "@receipts/formats/solver/race-graph.ts";
import { rankHarm } from "../../common/violation.ts";
import { analyzeFailure } from "../../result/diagnosis/analysis.ts";
import { diagnose } from "../../result/diagnosis/diagnose.ts";
import type { Diagnosis } from "../../result/diagnosis/types.ts";
import type { RaceResult, ResultOutcome, ResultPass } from "../../result/race-result.ts";
import { formatUsedLevels } from "../../result/text/level-label.ts";
import { findFirstFailure } from "../../result/verdict.ts";
import { toReadKey } from "../../sql/literals.ts";
import { hideRaceTokens } from "./redact.ts";
import {
  failsScan,
  hasOtherStatus,
  isFinding,
  type ScannedRace,
  type ScanResult,
} from "./scan-result.ts";

/** The most harmful of the findings with one cause, without its tokens. */
export type Bug = ScannedRace & {
  readonly result: RaceResult;
  readonly level: string;
  readonly outcome: ResultOutcome;
  readonly diagnosis: Diagnosis;
  /** The other findings with that cause. */
  readonly others: ScannedRace[];
};

/** Returns the races to explain, the most serious first. With --strict, a database error is enough. */
export function listFindings({ races }: ScanResult, isStrict: boolean): readonly ScannedRace[] {
  return (["broken", "differs", "good"] as const).flatMap((verdict) =>
    races.filter(
      (race) =>
        race.verdict === verdict &&
        (verdict === "good" ? failsScan(race, isStrict) : isFinding(race)),
    ),
  );
}

/** Returns the bugs, the most harmful first. */
export function listBugs(scan: ScanResult, isStrict: boolean): readonly Bug[] {
  const findings = listFindings(scan, isStrict)
    .map(hideRaceTokens)
    .flatMap((race): Bug[] => {
      const { result } = race;
      const failure = result && findFirstFailure(result, isStrict);
      if (result === undefined || failure === undefined) return [];
      const diagnosis = diagnose(analyzeFailure(result, failure));
      return [
        {
          ...race,
          result,
          level: formatUsedLevels(result, failure.pass),
          outcome: failure.outcome,
          diagnosis,
          others: [],
        },
      ];
    });
  const bugs = new Map<string, Bug>();
  for (const finding of findings.sort(
    (one, other) => rankHarm(one.outcome) - rankHarm(other.outcome),
  )) {
    const key = toCauseKey(finding);
    bugs.get(key)?.others.push(finding);
    if (!bugs.has(key)) bugs.set(key, finding);
  }
  return [...bugs.values()];
}

/**
 * Returns whether a bug is only that two copies of a request both succeed, where a serial order refuses the second by
 * its status, as with a repeated delete. The data is right, and no response has a token.
 */
export function isHarmlessRepeat(bug: Bug): boolean {
  return [bug, ...bug.others].every(({ verdict, requests: [first, second], result }) => {
    const passes: readonly ResultPass[] = result?.levels.flatMap(getPasses) ?? [];
    const outcomes = passes.flatMap((pass) => pass.outcomes);
    const failures = outcomes.filter(isBroken);
    const statuses = [first.status, second.status];
    return (
      verdict === "differs" &&
      first.number === second.number &&
      hasOtherStatus(outcomes, statuses) &&
      !hasOtherStatus(failures, statuses) &&
      !failures.some(({ violation }) => violation?.hasConstantToken)
    );
  });
}

/** Returns whether a bug is only the response to a read that was paired by table, as when its row is being deleted. */
export function isOverlappingRead(bug: Bug): boolean {
  return [bug, ...bug.others].every(
    ({ verdict, isPairedByTable, requests: [, second] }) =>
      verdict === "differs" && isPairedByTable && second.ownTables.length === 0,
  );
}

/** The cause is the query on whose outdated result a route acts. Without one, it is all the conflicting statements. */
function toCauseKey({ requests, result, outcome, diagnosis }: Bug): string {
  const { staleReads, statements } = diagnosis;
  const causes = (staleReads.length > 0 ? staleReads.slice(0, 1) : statements).map(
    ({ call, text }) => `${requests[result.transactions.indexOf(call)]?.route} ${toReadKey(text)}`,
  );
  const routes = causes.length === 0 ? requests.map(({ route }) => route) : [];
  const rules = outcome.broken.flatMap((index) => result.rules[index]?.sql ?? []);
  return JSON.stringify([...new Set([...causes, ...routes, ...rules])].sort());
}
