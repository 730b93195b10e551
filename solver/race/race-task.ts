import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import { getPasses, isBroken } from "@receipts/formats/solver/race-graph.ts";
import type { IgnoredOrder } from "./common/ignored-orders.ts";
import { RaceProblem } from "./common/problem.ts";
import { canSpawn, useServer } from "./database/use-server.ts";
import { findFailingSchedule } from "./drivers/replay/failing-schedule.ts";
import { reportReplay } from "./drivers/replay/replay-report.ts";
import { type SuggestOptions, suggestFixes } from "./drivers/suggest/suggest-fixes.ts";
import { raceApplication } from "./front-ends/applications/race-application.ts";
import {
  isSandboxed,
  noSandboxVariable,
  rerunInSandbox,
  sandboxTmpDirectory,
} from "./front-ends/applications/sandbox.ts";
import { raceFile } from "./front-ends/files/race-transactions.ts";
import {
  type InputContext,
  type InputFlags,
  type RaceInput,
  readExpectedRace,
  readInput,
} from "./front-ends/race-input.ts";
import { readReplayFlag } from "./front-ends/replay-flag.ts";
import { assertSuggestFlags } from "./front-ends/suggest-flags.ts";
import { createStatementSources } from "./result/diagnosis/sources.ts";
import type { PageOptions } from "./result/page/race-page.ts";
import { encodeResult } from "./result/stored-result.ts";
import { compareRaces } from "./result/text/compare.ts";
import { renderRaceText } from "./result/text/text.ts";
import { hasStrictFailure, isBoundedPass, isPassingRace } from "./result/verdict.ts";
import type { RaceMode } from "./scheduler/race-mode.ts";
import type { Schedule } from "./scheduler/schedule.ts";

export type IsolationLevel = RaceLevel["level"];

export type RaceCommandOptions = InputFlags & {
  /** The levels of `--level`, if it is given. */
  readonly levels: readonly IsolationLevel[] | undefined;
  readonly replay?: string | undefined;
  readonly suggest?: boolean | undefined;
  readonly runs: number;
  readonly steps?: number | undefined;
  readonly preemptions?: number | undefined;
  readonly ignoreOrder?: readonly IgnoredOrder[] | undefined;
  readonly first?: boolean | undefined;
  /** The comma-separated names of log tables, in which the order of inserted rows does not matter. */
  readonly logs?: string | undefined;
  readonly result?: string | undefined;
  readonly report?: string | undefined;
  readonly expect?: string | undefined;
  /** Whether a database error or a partial second pass fails the race even if the rules hold. */
  readonly strict?: boolean;
  readonly fullTrace?: boolean | undefined;
  /** What the report shows in addition to the result. */
  readonly reportOptions?: PageOptions;
  readonly format: "text" | "json";
};

/** The files and output streams that the command uses. */
export type RaceCommandContext = InputContext & {
  /** Writes either all of the files or none of them. An entry whose `path` is undefined is skipped. */
  readonly write: (
    files: readonly { readonly path: string | undefined; readonly text: string }[],
  ) => void;
  readonly out: (text: string) => void;
  readonly progress: (text: string) => void;
  /** The line width of the text report, in characters. */
  readonly width: number;
  /** Provides the PostgreSQL server. Tests pass one that they share. */
  readonly withServer?: typeof useServer;
  /** How long to watch an idle application for background queries, in milliseconds. Tests use a shorter time. */
  readonly watchMs?: number;
};

const noSandboxWarning =
  "warning: --no-sandbox: if the application ignores DATABASE_URL, it migrates and changes its usual database.\n";

/**
 * Runs `yichus race`: checks every interleaving of a SQL file's transactions or of an application's calls, and returns
 * the exit status.
 */
export async function runRaceCommand(
  path: string | undefined,
  options: RaceCommandOptions,
  context: RaceCommandContext,
): Promise<number> {
  try {
    const input = readInput(path, options, context);
    const schedule = readReplayFlag(options, input);
    assertSuggestFlags(options);
    const expectedRace =
      options.expect === undefined ? undefined : readExpectedRace(options.expect, context);
    if ("settings" in input && !isSandboxed()) {
      if (!canSpawn())
        throw new RaceProblem("This process is not allowed to start an application.");
      if (!shouldSkipSandbox(options, context)) return await rerunInSandbox(input.directory);
    }
    if (schedule !== undefined) return await runReplay(input, schedule, options, context);
    const reportOptions = {
      sources: createStatementSources(),
      isFullTrace: options.fullTrace,
      calls: "settings" in input ? input.settings.calls : [],
    };
    const race = await runRace(input, { ...options, reportOptions }, context);
    const status = await reportResult(race, expectedRace, { ...options, reportOptions }, context);
    if (options.suggest)
      await suggestFixes(race, {
        ...createSuggestOptions(input, options, context),
        sources: reportOptions.sources,
      });
    return status;
  } catch (error) {
    if (!(error instanceof RaceProblem)) throw error;
    context.error(formatProblem(error, path));
    return 2;
  }
}

function formatProblem({ line, message }: RaceProblem, path: string | undefined): string {
  const location = line === undefined ? "" : `${path}:${line}: `;
  // Add a final period only to a one-line message, because a multi-line message may end with a program's output.
  return `${location}${message.includes("\n") ? message : `${message.replace(/\.$/, "")}.`}\n`;
}

/** Returns whether the sandbox is turned off, and prints a warning if `--no-sandbox` turned it off. */
function shouldSkipSandbox(
  { noSandbox }: RaceCommandOptions,
  context: RaceCommandContext,
): boolean {
  if (noSandbox) context.error(noSandboxWarning);
  return noSandbox || process.env[noSandboxVariable] === "1";
}

const sandboxDebuggerNote =
  "yichus: a debugger cannot connect to a port inside the sandbox; pass --no-sandbox to attach one\n";

/** Runs the interleaving of `--replay`, prints it, and returns the exit status. */
async function runReplay(
  input: RaceInput,
  schedule: Schedule,
  options: RaceCommandOptions,
  context: RaceCommandContext,
): Promise<number> {
  const print = "settings" in input ? context.error : undefined;
  if (isSandboxed()) print?.(sandboxDebuggerNote);
  const race = await runRace(
    input,
    { ...options, levels: [schedule.level], mode: { replay: { schedule, print } } },
    // A progress line would overwrite the application's output.
    { ...context, progress: () => undefined },
  );
  const { isPassing, text } = reportReplay(race, context.width, options.strict);
  context.out(text);
  return isPassing ? 0 : 1;
}

function createSuggestOptions(
  input: RaceInput,
  options: RaceCommandOptions,
  context: RaceCommandContext,
): Omit<SuggestOptions, "sources"> {
  const rerun: SuggestOptions["rerun"] = async (level, interceptor) => {
    const candidateOptions = { ...options, levels: [level], first: true, mode: { interceptor } };
    const progress = (text: string) => context.progress(`trying a fix: ${text}`);
    return { race: await runRace(input, candidateOptions, { ...context, progress }) };
  };
  return { rerun, isStrict: options.strict === true, print: context.out, width: context.width };
}

function runRace(
  input: RaceInput,
  options: RaceCommandOptions & { readonly mode?: RaceMode },
  { progress, error, width, withServer = useServer, watchMs }: RaceCommandContext,
): Promise<Race> {
  const logs = options.logs?.split(",").map((name) => name.trim()) ?? [];
  const commonOptions = {
    source: input.source,
    levels: options.levels ?? (["read committed"] as const),
    mode: {
      preemptionsMax: options.preemptions,
      ignoredOrders: options.ignoreOrder,
      ...options.mode,
    },
    runsMax: options.runs,
    stepsMax: options.steps,
    stopsAtFirst: options.first,
    onRun: (level: IsolationLevel, runs: number) => progress(`${level}: ${runs} interleavings run`),
  };
  // With --expect, a violation may be the expected result, so do not warn about it early.
  const warn = options.expect === undefined ? error : undefined;
  if ("file" in input) {
    const onViolation =
      warn &&
      ((partial: Race) =>
        warn(`${renderRaceText(partial, width, false, options.reportOptions)}\n`));
    return withServer((socketDirectory) =>
      raceFile(socketDirectory, input.file, {
        ...commonOptions,
        logs,
        onViolation,
        sources: options.reportOptions?.sources,
      }),
    );
  }
  const pendingWarnings = [
    "An interleaving fails. Counting the others; pass --first to stop at this point.\n",
  ];
  const onViolation = () => pendingWarnings.splice(0).forEach((text) => void warn?.(text));
  const { settings, directory } = input;
  const mergedSettings = {
    ...settings,
    logs: [...settings.logs, ...logs],
    restart: settings.restart || options.restart,
  };
  return withServer(
    (socketDirectory) =>
      raceApplication(socketDirectory, mergedSettings, {
        ...commonOptions,
        directory,
        watchMs,
        onStage: progress,
        onViolation,
      }),
    isSandboxed() ? sandboxTmpDirectory : undefined,
  );
}

function printSchedule(
  schedule: string,
  { format }: RaceCommandOptions,
  { out, error }: RaceCommandContext,
): void {
  if (format === "text") out(`\nTo run only this interleaving, add --replay ${schedule}\n`);
  else
    error(
      `To run only the simplest failing interleaving, replace --format with --replay ${schedule}\n`,
    );
}

/** Writes and prints the result, and returns the exit status. */
async function reportResult(
  race: Race,
  expectedRace: Race | undefined,
  options: RaceCommandOptions,
  context: RaceCommandContext,
): Promise<number> {
  const { result, report, expect, strict = false, reportOptions } = options;
  // A result contains every table of the setup, so encoding it can take longer than the race.
  const json = result !== undefined || options.format === "json" ? encodeResult(race) : "";
  const page =
    report === undefined
      ? ""
      : (await import("./result/page/race-page.ts")).renderRacePage(race, strict, reportOptions);
  context.write([
    { path: result, text: json },
    { path: report, text: page },
  ]);
  context.out(
    options.format === "json" ? json : renderRaceText(race, context.width, strict, reportOptions),
  );
  const schedule = findFailingSchedule(race, { isStrict: strict });
  if (schedule !== undefined) printSchedule(schedule, options, context);
  if (expectedRace === undefined) return isPassingRace(race, strict) ? 0 : 1;
  const differences = compareRaces(expectedRace, race);
  for (const difference of differences) context.error(`${expect}: ${difference}.\n`);
  const isUndecided = race.levels.some(
    (level) =>
      (level.orders === null && !level.outcomes.some(isBroken)) ||
      getPasses(level).some(isBoundedPass),
  );
  if (differences.length === 0 && isUndecided)
    context.error(
      `${expect}: warning: the results match, but the race is not decided, so a violation may exist.\n`,
    );
  return differences.length === 0 && !(strict && hasStrictFailure(race)) ? 0 : 1;
}
