import { formatCount } from "@receipts/formats/text/plural.ts";
import { urlVariable } from "../applications/environment.ts";
import { findPartners, lookaheadMax, type ScannedRequest } from "./choose-races.ts";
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
  /** For each kind of partner that a limit excluded, the numbers of the first such pair. */
  readonly excluded: Map<string, string>;
};

/** How many requests of one kind are tried, if their races are not decided. The others are left out. */
const attemptsMax = 3;

/** How many kinds of later request each kind is tried against. */
const partnersMax = 3;

/** Races each kind of request that wrote against itself, and then against its partners. The notes say what was not raced. */
export async function raceAll(
  requests: readonly ScannedRequest[],
  run: RunRace,
): Promise<Tally & { readonly notes: readonly string[] }> {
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
      excluded: new Map(),
    };
    kinds.set(kind, progress);
    await raceAgainstItself(request, progress, tally, race);
    if (progress.isDecided)
      for (const partner of choosePartners(request, requests.slice(index + 1), progress, kinds))
        await race([request, partner]);
  }
  const untried = [...kinds].flatMap(([kind, { excluded }]) =>
    [...excluded].flatMap(([other, pair]) => (isTried(kinds, kind, other) ? [] : pair)),
  );
  const notes = [getLateWriteNote(requests), getNoWriteNote(requests), getUntriedNote(untried)];
  return { ...tally, notes: notes.flat() };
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

/** Returns the partners that are new and within the limits, and records the choice in `progress`. */
function choosePartners(
  request: ScannedRequest,
  following: readonly ScannedRequest[],
  { partners, excluded }: KindProgress,
  kinds: ReadonlyMap<string, KindProgress>,
): readonly ScannedRequest[] {
  const chosen: ScannedRequest[] = [];
  for (const partner of findPartners(request, following)) {
    const { kind, number } = partner;
    if (isTried(kinds, request.kind, kind)) continue;
    if (partners.size < partnersMax && number - request.number <= lookaheadMax) {
      partners.add(kind);
      chosen.push(partner);
    } else if (!excluded.has(kind) && !kinds.get(kind)?.excluded.has(request.kind))
      excluded.set(kind, `#${request.number}+#${number}`);
  }
  return chosen;
}

function isTried(kinds: ReadonlyMap<string, KindProgress>, one: string, other: string): boolean {
  return Boolean(kinds.get(one)?.partners.has(other) || kinds.get(other)?.partners.has(one));
}

function getLateWriteNote(requests: readonly ScannedRequest[]): readonly string[] {
  const first = requests.find(({ lateWrite }) => lateWrite !== undefined);
  if (first === undefined) return [];
  return [
    `The application wrote between requests, and those writes were not raced. Run background jobs inline, and send every request to $${urlVariable}, even if a link names another port. The first followed #${first.number}: ${first.lateWrite}`,
  ];
}

/** Names the routes that were expected to write. Their write may have come during a later request, or after the last. */
function getNoWriteNote(requests: readonly ScannedRequest[]): readonly string[] {
  const routes = requests.flatMap(({ hasWritten, status, method, route }) => {
    const isExpected = status === 202 || !["GET", "HEAD", "OPTIONS"].includes(method);
    return isExpected && status < 400 && !hasWritten ? route : [];
  });
  if (routes.length === 0) return [];
  return [
    `These requests succeeded without a write, and were not raced: ${[...new Set(routes)].join(", ")}. If one writes in a background job, run the job inline.`,
  ];
}

function getUntriedNote(pairs: readonly string[]): readonly string[] {
  if (pairs.length === 0) return [];
  return [
    `${formatCount(pairs.length, "pair")} that may share a row went untried, because a request is tried against at most ${partnersMax} of the next ${lookaheadMax}: ${pairs.slice(0, 10).join(", ")}${pairs.length > 10 ? ", …" : ""}. To race a pair, put its requests next to each other in the scan command, or use --call.`,
  ];
}
