import { findPartners, type ScannedRequest } from "./choose-races.ts";
import type { RequestPair } from "./race-requests.ts";
import type { LeftOutRequest } from "./record.ts";
import type { ScannedRace } from "./scan-result.ts";

/** Returns `undefined` if the second request does not work from the state before the first. */
type RunRace = (pair: RequestPair) => Promise<ScannedRace | undefined>;

/** What a scan has done so far. */
type Tally = {
  readonly races: ScannedRace[];
  readonly leftOut: LeftOutRequest[];
  readonly counts: { raced: number; repeated: number; readOnly: number; skippedPairs: number };
};

/** What has been done about the requests with the same route and statements. */
type KindProgress = {
  undecidedCount: number;
  isDecided: boolean;
  /** The kinds of request that were tried as the second of a pair. */
  readonly partners: Set<string>;
};

/** How many requests of one kind are tried, if their races are not decided. The others are left out. */
const attemptsMax = 3;

/** How many kinds of later request each kind is tried against. */
const partnersMax = 3;

/** Races each kind of request that wrote against itself, and then against its partners. */
export async function raceAll(requests: readonly ScannedRequest[], run: RunRace): Promise<Tally> {
  const counts = { raced: 0, repeated: 0, readOnly: 0, skippedPairs: 0 };
  const tally: Tally = { races: [], leftOut: [], counts };
  const kinds = new Map<string, KindProgress>();
  const race = async (pair: RequestPair) => {
    const result = await run(pair);
    if (result === undefined) counts.skippedPairs += 1;
    else tally.races.push(result);
    return result;
  };
  for (const [index, request] of requests.entries()) {
    if (!request.hasWritten) {
      counts.readOnly += 1;
      continue;
    }
    const { kind } = request;
    const progress = kinds.get(kind) ?? {
      undecidedCount: 0,
      isDecided: false,
      partners: new Set(),
    };
    kinds.set(kind, progress);
    await raceAgainstItself(request, progress, tally, race);
    const { isDecided, partners } = progress;
    for (const partner of isDecided ? findPartners(requests, index) : []) {
      const isTried = partners.has(partner.kind) || kinds.get(partner.kind)?.partners.has(kind);
      if (isTried || partners.size === partnersMax) continue;
      partners.add(partner.kind);
      await race([request, partner]);
    }
  }
  return tally;
}

async function raceAgainstItself(
  request: ScannedRequest,
  progress: KindProgress,
  { leftOut, counts }: Tally,
  race: RunRace,
): Promise<void> {
  const { number, label } = request;
  if (progress.isDecided) counts.repeated += 1;
  else if (progress.undecidedCount === attemptsMax)
    leftOut.push({ number, label, reason: `${attemptsMax} requests like it were not decided` });
  else {
    counts.raced += 1;
    progress.isDecided = (await race([request, request]))?.verdict !== "undecided";
    if (!progress.isDecided) progress.undecidedCount += 1;
  }
}
