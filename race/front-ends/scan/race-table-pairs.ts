import type { ScannedRequest } from "./choose-races.ts";
import type { RequestPair } from "./race-requests.ts";
import { formatRoutePair, listRoutePairs, type ScannedRace } from "./scan-result.ts";
import {
  type TablePair,
  tablePairsMax,
  toEffectPairKey,
  triedTablePairsMax,
} from "./table-pairs.ts";

/** The pairs that were not raced. */
export type TablePairTally = {
  /** Neither request works on the rows of the other, or one has no decided race against itself. */
  readonly unfit: RequestPair[];
  /** Their table has reached a limit. */
  readonly surplus: RequestPair[];
};

export type IsMissing = (
  pair: { readonly requests: RequestPair; readonly pairedByTable?: true },
  races: readonly ScannedRace[],
) => boolean;

type TableRacer = {
  /** The races so far. `race` adds to them. */
  readonly races: readonly ScannedRace[];
  readonly race: (pair: RequestPair, table: string) => Promise<ScannedRace | undefined>;
  readonly canRace: (request: ScannedRequest) => boolean;
  readonly isMissing: IsMissing | undefined;
};

export function createTablePairTally(): TablePairTally {
  return { unfit: [], surplus: [] };
}

/** Races the pairs that are new and within their table's limits. Each pair of routes comes once before any comes again. */
export async function raceTablePairs(
  pairs: readonly TablePair[],
  tally: TablePairTally,
  racer: TableRacer,
): Promise<void> {
  const { races, isMissing } = racer;
  const counts = new Map<string, { raced: number; tried: number }>();
  const visit = async (tablePair: TablePair) => {
    const { table, attempts } = tablePair;
    const [pair] = attempts;
    const count = counts.get(table) ?? { raced: 0, tried: 0 };
    counts.set(table, count);
    if (isCovered(pair, races)) return;
    const isFull = count.raced >= tablePairsMax || count.tried >= triedTablePairsMax;
    if (isFull && !isMissing?.({ requests: pair, pairedByTable: true }, races)) {
      tally.surplus.push(pair);
      return;
    }
    count.tried += 1;
    if (await raceFirstThatWorks(tablePair, racer)) count.raced += 1;
    else tally.unfit.push(pair);
  };
  const repeats: TablePair[] = [];
  for (const pair of pairs)
    if (listRoutePairs(races).has(formatRoutePair(pair.attempts[0]) ?? "")) repeats.push(pair);
    else await visit(pair);
  for (const pair of repeats) await visit(pair);
}

/** Returns whether the routes were raced with the same effects, or are already broken. */
function isCovered(pair: RequestPair, races: readonly ScannedRace[]): boolean {
  return races.some(
    ({ requests, verdict }) =>
      formatRoutePair(requests) === formatRoutePair(pair) &&
      (verdict === "broken" || toEffectPairKey(requests) === toEffectPairKey(pair)),
  );
}

async function raceFirstThatWorks(
  { table, attempts }: TablePair,
  { race, canRace }: TableRacer,
): Promise<boolean> {
  for (const pair of attempts)
    if (pair.every(canRace) && (await race(pair, table)) !== undefined) return true;
  return false;
}
