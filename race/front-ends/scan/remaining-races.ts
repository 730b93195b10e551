import { findFirstWrites, type ScannedRequest } from "./choose-races.ts";
import { raceAll } from "./race-all.ts";
import type { RequestPair } from "./race-requests.ts";
import { formatNumbers, formatRoutePair, type ScannedRace } from "./scan-result.ts";
import type { TablePair } from "./table-pairs.ts";

/**
 * Returns a function that is called at the start of each race, and estimates how many races are left, including that one.
 * The choice of races depends on the verdicts, so the estimate follows a scan in which every race passes.
 */
export async function createRaceCountdown(
  requests: readonly ScannedRequest[],
  tablePairs: readonly TablePair[] = [],
): Promise<(pair: RequestPair, isByTable?: boolean) => number> {
  const passed = {
    verdict: "good",
    reason: undefined,
    runs: 0,
    result: undefined,
    notes: [],
  } as const;
  const plan = async (hasRecordedPairs: boolean) => {
    const { races } = await raceAll(
      requests,
      async (pair, task, earlier) => {
        const isByTable = typeof task !== "string";
        const isRecordedPair = !isByTable && pair[0].number !== pair[1].number;
        if (task === "confirmRejection" || (isRecordedPair && !hasRecordedPairs)) return undefined;
        return earlier ?? { ...passed, requests: pair, state: pair[0].before };
      },
      { tablePairs: hasRecordedPairs ? [] : tablePairs },
    );
    return races.map((race) => race.requests);
  };
  // A recorded pair that is raced replaces a pair by table, but those of separate tests are all skipped.
  const byTable = (await plan(false)).filter(([first, second]) => first.number !== second.number);
  const recorded = await plan(true);
  const repeatsStart = findFirstWrites(requests).size + recorded.filter(formatRoutePair).length;
  const planned = recorded
    .map((pair) => toKey(pair, false))
    .toSpliced(repeatsStart, 0, ...byTable.map((pair) => toKey(pair, true)));
  let position = 0;
  return (pair, isByTable = false) => {
    position = Math.max(position, planned.indexOf(toKey(pair, isByTable), position));
    return planned.length - position;
  };
}

function toKey(pair: ScannedRace["requests"], isByTable: boolean): string {
  return `${isByTable} ${formatNumbers(pair)}`;
}
