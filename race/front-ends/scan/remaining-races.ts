import type { ScannedRequest } from "./choose-races.ts";
import { raceAll } from "./race-all.ts";
import type { RequestPair } from "./race-requests.ts";
import { formatNumbers } from "./scan-result.ts";
import type { TablePair } from "./table-pairs.ts";

/**
 * Returns a function that is called at the start of each race, and estimates how many races are left, including that one.
 * The choice of races depends on the verdicts, so the estimate follows a scan in which every race passes.
 */
export async function createRaceCountdown(
  requests: readonly ScannedRequest[],
  tablePairs: readonly TablePair[] = [],
): Promise<(pair: RequestPair) => number> {
  const passed = {
    verdict: "good",
    reason: undefined,
    runs: 0,
    result: undefined,
    notes: [],
  } as const;
  const { races } = await raceAll(
    requests,
    async (pair, task, earlier) =>
      task === "confirmRejection"
        ? undefined
        : (earlier ?? { ...passed, requests: pair, state: pair[0].before }),
    { tablePairs },
  );
  const planned = races.map((race) => formatNumbers(race.requests));
  let position = 0;
  return (pair) => {
    position = Math.max(position, planned.indexOf(formatNumbers(pair), position));
    return planned.length - position;
  };
}
