import { getPasses } from "@receipts/formats/solver/race-graph.ts";
import { RaceProblem, UndecidedError } from "../../common/problem.ts";
import { isServerError } from "../../database/session.ts";
import type { RaceBackend, RaceRun } from "../../drivers/backend.ts";
import { findFalseRules, type SqlRule } from "../../drivers/sql-rules.ts";
import { formatUndecided } from "../../result/text/verdict-text.ts";
import { countErrors } from "../../result/verdict.ts";
import { omitSelectLists } from "../../sql/brief-statement.ts";
import { toReadKey, toStatementShape } from "../../sql/literals.ts";
import { createRequestCall, getCallStatus } from "../applications/calls.ts";
import { formatStatus } from "../applications/http.ts";
import { type ApplicationOptions, raceFromCurrentState } from "../applications/race-application.ts";
import type { ApplicationSettings } from "../applications/settings.ts";
import type { ScannedRequest } from "./choose-races.ts";
import {
  type Copies,
  enterState,
  rateLimitStatus,
  stopCopies,
  type Trial,
  tryAlone,
  tryPastRateLimit,
} from "./copies.ts";
import { type RequestEffect, readAccesses } from "./effects.ts";
import { postponeExpiry, restoreAges } from "./postpone-expiry.ts";
import type { SavedState } from "./saved-states.ts";
import { findUnfinishedPass, formatRequests, judgeRace, type ScannedRace } from "./scan-result.ts";
import { createSharedWatch } from "./shared-watch.ts";

/** What the races of a scan share. */
export type Racer = {
  readonly copies: Copies;
  readonly recorded: readonly ScannedRequest[];
  readonly getSettings: (state: SavedState) => ApplicationSettings;
  readonly options: ApplicationOptions;
  /** The behaviors of requests that have been watched for work after the response. */
  readonly watched: Set<string>;
};

export type RequestPair = readonly [ScannedRequest, ScannedRequest];

type Attempt = Omit<ScannedRace, "requests" | "state"> & {
  /** Where an undecided attempt ended: in the check before the race, for a reason that a repetition cannot change, or elsewhere. */
  readonly end?: "check" | "final" | "race";
  /** Whether the race used up a rate limit. */
  readonly isRateLimited?: boolean;
};

const renewalNote =
  "Expiry times in the starting state were postponed, because they had passed since the recording.";

/**
 * Races two requests from the state before the first. Returns `undefined` if they differ and one of them does not work
 * from that state. A race that is not decided is repeated as a single race would run, on new servers and with all its
 * pauses, because an earlier race may have disturbed it. If it then uses up a rate limit, the servers are restarted for
 * every interleaving.
 */
export async function raceRequests(
  racer: Racer,
  recorded: RequestPair,
): Promise<ScannedRace | undefined> {
  const { copies } = racer;
  const wasUsed = copies.isUsed;
  let { attempt, requests } = await attemptWithRenewal(racer, recorded);
  if (attempt.end === "check" && requests[0] !== requests[1]) return undefined;
  if (attempt.end === "race" || (attempt.end === "check" && wasUsed)) {
    await stopCopies(copies);
    attempt = await attemptRace(racer, requests, "own");
  }
  if (attempt.isRateLimited && !racer.getSettings(requests[0].before).restart) {
    const getSettings = (state: SavedState) => ({ ...racer.getSettings(state), restart: true });
    attempt = {
      ...(await attemptRace({ ...racer, getSettings }, requests, "own")),
      needsRestart: true,
    };
  }
  const { end, isRateLimited: _, ...race } = attempt;
  // Work that the race has left behind must not reach the next one.
  if ((end === "race" || end === "check") && copies.isUsed) await stopCopies(copies);
  const notes =
    requests === recorded || end !== undefined ? race.notes : [...race.notes, renewalNote];
  return { ...race, notes, requests, state: requests[0].before };
}

/** Attempts a race. If it is not decided, tries again from a state in which nothing has expired since the recording. */
async function attemptWithRenewal(racer: Racer, recorded: RequestPair) {
  const [first, second] = recorded;
  const attemptFrom = async (request: ScannedRequest) => {
    const requests: RequestPair = [request, second === first ? request : second];
    return { requests, attempt: await attemptRace(racer, requests, "shared") };
  };
  let last = { requests: recorded, attempt: await attemptRace(racer, recorded, "shared") };
  if (last.attempt.end !== "check" && last.attempt.end !== "race") return last;
  if (last.attempt.isRateLimited) return last;
  const postponed = postponeExpiry(first.before, first.recordedAt);
  if (postponed !== undefined) last = await attemptFrom({ ...first, before: postponed });
  const restored = last.attempt.end === "check" && restoreAges(first.before, first.recordedAt);
  if (!restored) return last;
  const next = await attemptFrom({ ...first, before: restored, recordedAt: Date.now() });
  return next.attempt.end === undefined ? next : last;
}

async function attemptRace(
  racer: Racer,
  requests: RequestPair,
  watch: "shared" | "own",
): Promise<Attempt> {
  const [request] = requests;
  const { copies, getSettings } = racer;
  const clearMemory = () => (getSettings(request.before).restart ? stopCopies(copies) : undefined);
  try {
    await clearMemory();
    const { mismatch, falseRules } = await checkRequests(racer, requests);
    if (mismatch !== undefined) return createUndecided(mismatch, "check");
    const run = await runRequests(racer, requests, falseRules, watch);
    // A token may have expired during the race, or a rate limit may have been reached.
    await clearMemory();
    const last = await tryAlone(copies, copies.pair[0], request, request.before);
    const { mismatch: lateMismatch, status } =
      last.mismatch === undefined && hasRateLimit(run) ? await retrySecond(racer, requests) : last;
    if (lateMismatch !== undefined)
      return {
        ...createUndecided(lateMismatch, "race", run.runs),
        isRateLimited: status === rateLimitStatus,
      };
    const notes = [
      ...falseRules.map(formatRuleNote),
      ...getRetryNote(run),
      ...getMissingStatementNotes(request, last.effect),
    ];
    return judgeRun(run, notes);
  } catch (error) {
    copies.isUsed = true;
    return toUndecided(error);
  }
}

function hasRateLimit({ race }: RaceRun): boolean {
  const outcomes = race.levels.flatMap(getPasses).flatMap((pass) => pass.outcomes);
  return outcomes.some(({ statuses }) => statuses?.includes(formatStatus(rateLimitStatus)));
}

/** Tells a quota in the database from a limit in the memory of the second copy, which rejects its request even alone. */
async function retrySecond(
  { copies, getSettings }: Racer,
  [first, second]: RequestPair,
): Promise<Trial> {
  if (getSettings(first.before).restart) await stopCopies(copies);
  return tryAlone(copies, copies.pair[1], second, first.before);
}

/** Turns an expected error into an undecided attempt, and throws any other. */
export function toUndecided(error: unknown): Attempt {
  if (error instanceof RaceProblem || error instanceof UndecidedError || isServerError(error))
    return createUndecided(error.message, "race");
  throw error;
}

/** Sends each request alone to its copy. Also finds the rules that are false without any concurrency. */
async function checkRequests(
  { copies, getSettings }: Racer,
  [first, second]: RequestPair,
): Promise<{ readonly mismatch?: string; readonly falseRules: readonly SqlRule[] }> {
  const { rules } = getSettings(first.before);
  const falseRules = new Set<SqlRule>();
  const checkRules = async () => {
    for (const rule of await findFalseRules(copies.reader.getLive().client, rules))
      falseRules.add(rule);
  };
  await enterState(copies, first.before);
  await checkRules();
  for (const [copy, request] of [
    [copies.pair[1], second],
    [copies.pair[0], first],
  ] as const) {
    const { mismatch } = await tryPastRateLimit(copies, copy, request, first.before);
    if (mismatch !== undefined) return { mismatch, falseRules: [] };
    await checkRules();
  }
  return { falseRules: [...falseRules] };
}

async function runRequests(
  { copies, getSettings, options, watched }: Racer,
  requests: RequestPair,
  falseRules: readonly SqlRule[],
  watch: "shared" | "own",
): Promise<RaceRun> {
  const { proxy, reader, pair } = copies;
  const settings = getSettings(requests[0].before);
  const calls = ([0, 1] as const).map((index) =>
    createRequestCall({ ...requests[index], name: pair[index].name }, pair[index].server),
  );
  const numbers = requests.map(({ number }) => number);
  await enterState(copies, requests[0].before);
  // A race waits for the sessions that it does not know.
  await reader.disconnect();
  return raceFromCurrentState(
    { proxy, calls, notes: [] },
    { ...settings, rules: settings.rules.filter((rule) => !falseRules.includes(rule)) },
    {
      ...options,
      source: { ...options.source, path: formatRequests(requests) },
      stopsAt: "wrong data",
      sharedWatch: watch === "shared" ? createSharedWatch(copies, watched, numbers) : undefined,
      adaptBackend: (backend) =>
        adaptToRecording(
          backend,
          requests.map(({ status }) => status),
        ),
    },
  );
}

/** Judges a race as a scan does. `statuses` are those with which the requests were recorded. */
export function adaptToRecording(backend: RaceBackend, statuses: readonly number[]): RaceBackend {
  const { rules, coverage, notes } = backend;
  // Some requests answer with an error status when they succeed, and the recording shows which.
  const getStatus = (value: unknown) => {
    const status = getCallStatus(value);
    return statuses.includes(status) ? 200 : status;
  };
  return {
    ...backend,
    // A rule concerns a few of the requests, and must not leave the others unchecked.
    rules: rules && { ...rules, keepsDefault: true },
    skipsLatePasses: true,
    coverage: { ...coverage, getStatus },
    notes: { ...notes, getCallNotes: () => [] },
  };
}

function judgeRun({ race, runs, untested }: RaceRun, notes: readonly string[]): Attempt {
  if (untested !== undefined) return createUndecided(untested.message, "race", runs);
  const verdict = judgeRace(race);
  if (verdict !== "undecided") return { verdict, reason: undefined, runs, result: race, notes };
  const pass = findUnfinishedPass(race);
  const advice = race.levels.flatMap((level) => level.notes ?? []);
  const reason = [`${pass && formatUndecided(pass)}.`, ...advice].join(" ");
  if (pass?.undecidedCode === "run_limit")
    return createUndecided(`${reason} Raise --runs.`, "final", runs);
  return createUndecided(
    reason,
    pass?.undecidedCode === "background_write" ? "final" : "race",
    runs,
  );
}

export function createUndecided(
  reason: string,
  end: NonNullable<Attempt["end"]>,
  runs = 0,
): Attempt {
  return { verdict: "undecided", reason, runs, result: undefined, notes: [], end };
}

/** The default rule accepts a serialization failure, and the line of a race does not show it. */
function getRetryNote({ race }: RaceRun): readonly string[] {
  const errors = race.levels.flatMap(getPasses).flatMap(countErrors);
  if (!errors.some(({ code }) => code === "40001")) return [];
  return [
    "A request can end with a serialization failure (40001), and needs a retry. With --strict, that fails the scan.",
  ];
}

function formatRuleNote({ name }: SqlRule): string {
  return `The rule "${name}" was not checked, because it is false before the race or after one request alone.`;
}

/** Returns a note if a request no longer sends a statement on a table that it writes, which may hide a race. */
function getMissingStatementNotes(
  request: ScannedRequest,
  repeated: RequestEffect,
): readonly string[] {
  const { tables } = request.before.schema.definition;
  const [recorded = [], sent = []] = [request, repeated].map(({ statements }) =>
    statements.map(({ text }) => toReadKey(text)),
  );
  const count = (keys: readonly string[], key: string) =>
    keys.filter((each) => each === key).length;
  const missing = readAccesses(request).find(
    ({ text, references }) =>
      count(sent, toReadKey(text)) < count(recorded, toReadKey(text)) &&
      references.some(({ table }) => request.ownTables.includes(tables[table]?.name ?? "")),
  );
  if (missing === undefined) return [];
  return [
    `A recorded statement did not recur and was not raced, as with a cache or an earlier request's background job. Turn those off, or pass --restart: ${omitSelectLists(toStatementShape(missing.text))}`,
  ];
}
