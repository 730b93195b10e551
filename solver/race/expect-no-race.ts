import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import { getPasses } from "@receipts/formats/solver/race-graph.ts";
import { RaceProblem } from "./common/problem.ts";
import { type RaceServer, startServer } from "./database/start-server.ts";
import { withCallSites } from "./drivers/call-sites.ts";
import { findFailingSchedule } from "./drivers/replay/failing-schedule.ts";
import { currentCall } from "./front-ends/functions/current-call.ts";
import { getExpectedErrorsHint } from "./front-ends/functions/expected-errors.ts";
import { createFailureError } from "./front-ends/functions/failure-error.ts";
import { checkRaceOptions } from "./front-ends/functions/options.ts";
import { raceCalls } from "./front-ends/functions/race-calls.ts";
import { openRaceDatabase } from "./front-ends/functions/race-database.ts";
import { replayCalls } from "./front-ends/functions/replay-calls.ts";
import { suggestForCalls } from "./front-ends/functions/suggest-for-calls.ts";
import type { RaceDatabase, RaceOptions, RaceSummary } from "./front-ends/functions/types.ts";
import { createStatementSources } from "./result/diagnosis/sources.ts";
import { countBoundedInterleavings } from "./result/outcomes.ts";
import { formatSqlState } from "./result/text/format.ts";
import { getRaceNotes } from "./result/text/notes.ts";
import {
  formatPassingVerdict,
  type ReportOptions,
  renderFailureText,
  renderNotes,
} from "./result/text/text.ts";
import { formatUndecided, overlapLabel } from "./result/text/undecided-text.ts";
import { countErrors, isBoundedPass, isPassingRace } from "./result/verdict.ts";

const reportWidth = 110;

/** The server, which is started for the first race of a process and stops when the process exits. */
let server: Promise<RaceServer> | undefined;

/**
 * Runs the calls in every interleaving of their statements on a private PostgreSQL server. Throws when an interleaving
 * breaks the rule. The message has the counts, a diagnosis and the simplest failing interleaving.
 */
export async function expectNoRace(options: RaceOptions): Promise<RaceSummary> {
  checkRaceOptions(options);
  server ??= startServer();
  const { directory } = await server;
  if (options.replay !== undefined) return replayCalls(directory, options, reportWidth);
  const sources = createStatementSources();
  const reportOptions = {
    sources,
    isFullTrace: options.fullTrace,
    fullTraceName: "fullTrace: true",
  };
  const { runs, race, isReversed, notes, unexploredNotes, silentCallError, failingCallError } =
    await raceCalls(directory, {
      ...options,
      calls: withCallSites(options.calls, sources),
      onViolation: (partial) => onViolation(partial, reportOptions),
    });
  if (silentCallError !== undefined) throw new RaceProblem(silentCallError);
  const [level] = race.levels;
  if (isPassingRace(race) && failingCallError !== undefined)
    throw new RaceProblem(failingCallError);
  const allNotes = [...getRaceNotes(race), ...unexploredNotes];
  if (level !== undefined && isPassingRace(race, options.strict)) {
    const orders = level.orders ?? String(countBoundedInterleavings(race, level));
    return { orders, runs, ...reportPassingRace(race, level, allNotes) };
  }
  const message = [
    renderFailureText(race, reportWidth, options.strict, reportOptions),
    ...notes,
  ].join("\n");
  const notesText = renderNotes([...getRaceNotes(race), ...getExpectedErrorsHint(race)]);
  const fixes = options.suggest
    ? await suggestForCalls(directory, race, options, { width: reportWidth, sources })
    : "";
  throw createFailureError(
    `${message}${notesText}${renderReplayOption(race, options, isReversed)}${fixes}`,
  );
}

/**
 * Creates a temporary database, and returns its connection string. Point the application's own client at it, and
 * pass it to `expectNoRace` as the option `database`. Experimental.
 */
export async function raceDatabase(): Promise<RaceDatabase> {
  server ??= startServer();
  return openRaceDatabase((await server).directory);
}

/** Prints and returns the database errors and notes of a race that passed, if there are any. */
function reportPassingRace(
  race: Race,
  level: RaceLevel,
  notes: readonly string[],
): Partial<RaceSummary> {
  const [, overlapPass] = getPasses(level);
  // A second pass that stopped at the run limit has no counts.
  const countedPass = overlapPass?.orders ? overlapPass : level;
  const errorPass = countErrors(level).length > 0 ? level : countedPass;
  const errors = errorPass.orders === null ? [] : countErrors(errorPass);
  const preemptions = getPasses(level).find(isBoundedPass)?.preemptions;
  if (preemptions !== undefined || errors.length > 0 || notes.length > 0) {
    const overlapText = overlapPass === undefined ? "" : formatOverlapPass(race, overlapPass);
    const verdict = `${race.transactions.join(" and ")}: ${formatPassingVerdict(race, level)}${overlapText}`;
    // biome-ignore lint/suspicious/noConsole: test runners show the console beside the test that wrote to it.
    console.warn(`yichus: ${verdict}${renderNotes(notes)}`.trimEnd());
  }
  return {
    ...(overlapPass?.orders ? { overlapping: overlapPass.orders } : {}),
    ...(preemptions === undefined ? {} : { preemptions }),
    ...(errors.length === 0 ? {} : { errors }),
    ...(notes.length === 0 ? {} : { notes }),
  };
}

function formatOverlapPass(race: Race, pass: RaceLevel): string {
  if (pass.orders !== null || isBoundedPass(pass))
    return `; ${overlapLabel}: ${formatPassingVerdict(race, pass)}`;
  const errors = countErrors(pass).map(({ code }) => `; a call ${formatSqlState(code)}`);
  return `: ${formatUndecided(pass)}${errors.join("")}`;
}

function renderReplayOption(race: Race, { strict }: RaceOptions, isReversed = false): string {
  const schedule = findFailingSchedule(race, { isStrict: strict, isReversed });
  return schedule === undefined
    ? ""
    : `\nTo run only this interleaving, add the option replay: "${schedule}"\n`;
}

/** Prints a violation as soon as it is found, because the test runner may time out before the race ends. */
function onViolation(race: Race, options: ReportOptions): void {
  // biome-ignore lint/suspicious/noConsole: test runners show the console beside the test that wrote to it.
  console.warn(`yichus: ${renderFailureText(race, reportWidth, false, options)}`);
}

/**
 * Waits until the scheduler lets the current call take a step. Await it in a fake service, such as a fake cache or
 * payment provider, just before the fake reads or changes its state. The race then tries that access before and after
 * every step of the other calls. When it is called outside a race, it resolves immediately.
 */
export async function step(name = "step"): Promise<void> {
  await currentCall.getStore()?.step(name);
}
