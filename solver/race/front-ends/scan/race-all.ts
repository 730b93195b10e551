import { formatCount } from "@receipts/formats/text/plural.ts";
import { findLastWrites, findPartners, lookaheadMax, type ScannedRequest } from "./choose-races.ts";
import type { RequestPair } from "./race-requests.ts";
import type { LeftOutRequest } from "./record.ts";
import type { ScanCounts, ScannedRace, ScanResult, ScanVerdict } from "./scan-result.ts";

/** Returns `undefined` if the second request does not work from the state before the first. */
type RunRace = (pair: RequestPair) => Promise<ScannedRace | undefined>;

/** What a scan has done so far. */
type Tally = {
  readonly run: RunRace;
  readonly kinds: Map<string, KindProgress>;
  readonly races: ScannedRace[];
  readonly leftOut: LeftOutRequest[];
  readonly repeats: ScannedRequest[];
  readonly counts: { raced: number; readOnly: number; skippedPairs: number };
};

/** What has been done about the requests with the same route and statements. */
type KindProgress = {
  undecidedCount: number;
  /** The verdicts of the decided races among requests of this kind, and against a rejected one. */
  readonly verdicts: Set<ScanVerdict>;
  /** How many partners were raced. The others did not work from the state before the request. */
  partnerCount: number;
  /** The kinds of request that were tried as the second of a pair. */
  readonly partners: Set<string>;
  /** For each kind of partner that a limit excluded, the numbers of the first such pair. */
  readonly excluded: Map<string, string>;
};

/** How many requests of one kind are tried, if their races are not decided. The others are left out. */
const attemptsMax = 3;

/** How many kinds of later request each kind is raced against. */
const partnersMax = 3;

/** How many kinds of later request each kind is tried against, including those that do not work before it. */
const triedPartnersMax = 10;

/** How many requests or pairs a note lists. */
const listedMax = 10;

/**
 * Races each kind of request that wrote against itself, from its first and its last states, and against its partners.
 * The notes say what was not raced.
 */
export async function raceAll(
  requests: readonly ScannedRequest[],
  run: RunRace,
): Promise<
  Pick<ScanResult, "races" | "leftOut" | "notes"> & {
    readonly counts: Omit<ScanCounts, "recorded">;
  }
> {
  const counts = { raced: 0, readOnly: 0, skippedPairs: 0 };
  const kinds = new Map<string, KindProgress>();
  const tally: Tally = { run, kinds, races: [], leftOut: [], repeats: [], counts };
  const lastWrites = findLastWrites(requests);
  for (const [index, request] of requests.entries()) {
    if (!request.hasWritten) {
      counts.readOnly += 1;
      continue;
    }
    const progress = kinds.get(request.kind) ?? {
      ...{ undecidedCount: 0, verdicts: new Set(), partnerCount: 0 },
      ...{ partners: new Set(), excluded: new Map() },
    };
    kinds.set(request.kind, progress);
    await raceAgainstItself(request, lastWrites.has(request), progress, tally);
    const { verdicts } = progress;
    if (verdicts.size === 0) continue;
    const rival = lastWrites.get(request);
    if (rival !== undefined && !verdicts.has("broken"))
      await race(tally, [request, rival], verdicts);
    await racePartners(request, requests.slice(index + 1), progress, tally);
  }
  const untried = [...kinds].flatMap(([kind, { excluded }]) =>
    [...excluded].flatMap(([other, pair]) => (isTried(kinds, kind, other) ? [] : pair)),
  );
  const { races, leftOut, repeats } = tally;
  const notes = [
    ...getNoWriteNote(requests),
    ...getRepeatNote(repeats),
    ...getUntriedNote(untried),
  ];
  return { races, leftOut, counts: { ...counts, repeated: repeats.length }, notes };
}

async function raceAgainstItself(
  request: ScannedRequest,
  isLast: boolean,
  progress: KindProgress,
  tally: Tally,
): Promise<void> {
  const { leftOut, repeats, counts } = tally;
  const { number, label } = request;
  const { verdicts } = progress;
  if (verdicts.has("broken") || (verdicts.size > 0 && !isLast)) repeats.push(request);
  else if (verdicts.size === 0 && progress.undecidedCount === attemptsMax)
    leftOut.push({ number, label, reason: `${attemptsMax} requests like it were not decided` });
  else {
    counts.raced += 1;
    const result = await race(tally, [request, request], verdicts);
    if (result?.verdict === "undecided") progress.undecidedCount += 1;
  }
}

/** Races the partners that are new and within the limits, and records the others in `progress`. */
async function racePartners(
  request: ScannedRequest,
  following: readonly ScannedRequest[],
  progress: KindProgress,
  tally: Tally,
): Promise<void> {
  const { kinds } = tally;
  const { partners, excluded } = progress;
  for (const partner of findPartners(request, following)) {
    const { kind, number } = partner;
    if (isTried(kinds, request.kind, kind)) continue;
    const hasRoom = progress.partnerCount < partnersMax && partners.size < triedPartnersMax;
    if (hasRoom && number - request.number <= lookaheadMax) {
      partners.add(kind);
      if ((await race(tally, [request, partner])) !== undefined) progress.partnerCount += 1;
    } else if (!excluded.has(kind) && !kinds.get(kind)?.excluded.has(request.kind))
      excluded.set(kind, `#${request.number}+#${number}`);
  }
}

/** Runs a race and counts it. `known` holds the verdicts that would repeat an earlier finding, and gets this one. */
async function race(
  { run, races, counts }: Tally,
  pair: RequestPair,
  known?: Set<ScanVerdict>,
): Promise<ScannedRace | undefined> {
  const result = await run(pair);
  if (result === undefined) counts.skippedPairs += 1;
  else races.push({ ...result, isDuplicate: known?.has(result.verdict) });
  if (result !== undefined && result.verdict !== "undecided") known?.add(result.verdict);
  return result;
}

function isTried(kinds: ReadonlyMap<string, KindProgress>, one: string, other: string): boolean {
  return Boolean(kinds.get(one)?.partners.has(other) || kinds.get(other)?.partners.has(one));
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

function getRepeatNote(repeats: readonly ScannedRequest[]): readonly string[] {
  if (repeats.length === 0) return [];
  const routes = [...new Set(repeats.map(({ route }) => route))].map((name) => {
    const numbers = repeats.flatMap(({ route, number }) => (route === name ? `#${number}` : []));
    return `${name} (${formatList(numbers)})`;
  });
  return [
    `These requests repeat the route and statements of a raced one, and were not raced against themselves: ${routes.join(", ")}.`,
  ];
}

function getUntriedNote(pairs: readonly string[]): readonly string[] {
  if (pairs.length === 0) return [];
  return [
    `${formatCount(pairs.length, "pair")} that may share a row went untried, because a request is raced against at most ${partnersMax} of the next ${lookaheadMax}, in ${triedPartnersMax} attempts: ${formatList(pairs)}. To race a pair, put its requests next to each other in the scan command, or use --call.`,
  ];
}

function formatList(items: readonly string[]): string {
  return `${items.slice(0, listedMax).join(", ")}${items.length > listedMax ? ", …" : ""}`;
}
