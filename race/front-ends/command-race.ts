import { runsMaxDefault, stepsMaxDefault } from "../common/limits.ts";
import { useServer } from "../database/use-server.ts";
import type { RerunOptions } from "../drivers/backend.ts";
import type { RaceResult } from "../result/race-result.ts";
import { type ReportOptions, renderRaceText } from "../result/text/text.ts";
import type { RaceMode } from "../scheduler/race-mode.ts";
import { type ApplicationOptions, raceApplication } from "./applications/race-application.ts";
import type { SavedRecording } from "./applications/recording.ts";
import { isSandboxed, sandboxTmpDirectory } from "./applications/sandbox.ts";
import type { ApplicationSettings } from "./applications/settings.ts";
import type { IsolationLevel, RaceCommandContext, RaceCommandOptions } from "./command-options.ts";
import { raceFile } from "./files/race-transactions.ts";
import type { RaceInput } from "./race-input.ts";
import { withForcedLogin } from "./scan/adapters/forced-login.ts";
import { raceSavedFinding } from "./scan/race-saved.ts";

const failureWarning =
  "An interleaving fails. Counting the others; pass --first to stop at this point.\n";

type InputOptions = RaceCommandOptions & { readonly mode?: RaceMode };

/** Starts a server, and races a SQL file or an application on it. */
export function raceInput(
  input: RaceInput,
  options: InputOptions,
  context: RaceCommandContext,
  reportOptions?: ReportOptions,
): Promise<RaceResult> {
  const { error, width, withServer = useServer } = context;
  // With --expect, a violation may be the expected result, so do not warn about it early.
  const warn = options.expect === undefined ? error : undefined;
  if ("file" in input) {
    const onViolation =
      warn &&
      ((partial: RaceResult) => warn(`${renderRaceText(partial, width, false, reportOptions)}\n`));
    const fileOptions = {
      ...getCommonOptions(input, options, context),
      logs: getLogs(options),
      onViolation,
      sources: reportOptions?.sources,
      ignoredTables: options.ignoreTable,
    };
    return withServer((socketDirectory) => raceFile(socketDirectory, input.file, fileOptions));
  }
  const onViolation = warn && (() => warn(failureWarning));
  const { recording } = input.settings;
  const allOptions = recording === undefined ? options : withSavedOptions(options, recording);
  return withApplicationInput(
    input,
    allOptions,
    context,
    async (socketDirectory, settings, rest) => {
      const raceOptions = { ...rest, onViolation };
      if (recording === undefined) return raceApplication(socketDirectory, settings, raceOptions);
      const saved = await withForcedLogin(socketDirectory, settings.calls, recording);
      return raceSavedFinding(
        socketDirectory,
        { ...settings, ...saved },
        saved.recording,
        raceOptions,
      );
    },
  );
}

/** Adds the options of the scan that saved a finding, where no flag replaces them. */
function withSavedOptions(options: InputOptions, saved: SavedRecording): InputOptions {
  const { runs = options.runs, steps = options.steps, preemptions } = saved;
  return {
    ...options,
    levels: options.levels ?? saved.levels,
    // A replay needs no bound, and a bounded search cannot verify a fix.
    preemptions: options.preemptions ?? (options.mode === undefined ? preemptions : undefined),
    runs: options.runs === runsMaxDefault ? runs : options.runs,
    steps: (options.steps ?? stepsMaxDefault) === stepsMaxDefault ? steps : options.steps,
    ignoreOrder: options.ignoreOrder?.length ? options.ignoreOrder : saved.ignoreOrder,
  };
}

/** Starts a server for an application, and passes its settings and options, with those of the flags, to `work`. */
export function withApplicationInput<Result>(
  input: Extract<RaceInput, { settings: unknown }>,
  options: InputOptions,
  context: RaceCommandContext,
  work: (
    socketDirectory: string,
    settings: ApplicationSettings,
    options: ApplicationOptions,
  ) => Promise<Result>,
): Promise<Result> {
  const { progress, withServer = useServer, watchMs } = context;
  const { settings, directory } = input;
  const mergedSettings = {
    ...settings,
    logs: [...settings.logs, ...getLogs(options)],
    ignoredTables: [...(settings.ignoredTables ?? []), ...(options.ignoreTable ?? [])],
    restart: settings.restart || options.restart,
  };
  const common = getCommonOptions(input, options, context);
  return withServer(
    (socketDirectory) =>
      work(socketDirectory, mergedSettings, { ...common, directory, watchMs, onStage: progress }),
    isSandboxed() ? sandboxTmpDirectory : undefined,
  );
}

function getCommonOptions(
  { source }: RaceInput,
  options: InputOptions,
  { progress }: RaceCommandContext,
) {
  return {
    source,
    levels: options.levels ?? (["read committed"] as const),
    mode: {
      preemptionsMax: options.preemptions,
      ignoredOrders: options.ignoreOrder,
      ...options.mode,
    },
    runsMax: options.runs,
    stepsMax: options.steps,
    stopsAt: options.first ? ("violation" as const) : undefined,
    failsOnErrors: options.strict,
    onRun: (level: IsolationLevel, runs: number) => progress(`${level}: ${runs} interleavings run`),
  };
}

function getLogs({ logs }: RaceCommandOptions): readonly string[] {
  return logs?.split(",").map((name) => name.trim()) ?? [];
}

/** Returns how the command races its input again, for a replay or a fix. */
export function createRerunOptions(
  input: RaceInput,
  options: RaceCommandOptions,
  context: RaceCommandContext,
): RerunOptions {
  const rerun: RerunOptions["rerun"] = async (level, mode) => {
    const progress = (text: string) => {
      // In a replay, a progress line would overwrite the application's output.
      if (mode.replay === undefined) context.progress(`trying a fix: ${text}`);
    };
    const rerunOptions = { ...options, levels: [level], first: true, mode };
    return { race: await raceInput(input, rerunOptions, { ...context, progress }) };
  };
  return { rerun, isStrict: options.strict === true, width: context.width };
}
