import { useServer } from "../database/use-server.ts";
import type { RerunOptions } from "../drivers/backend.ts";
import type { RaceResult } from "../result/race-result.ts";
import { type ReportOptions, renderRaceText } from "../result/text/text.ts";
import type { RaceMode } from "../scheduler/race-mode.ts";
import { raceApplication } from "./applications/race-application.ts";
import { isSandboxed, sandboxTmpDirectory } from "./applications/sandbox.ts";
import type { IsolationLevel, RaceCommandContext, RaceCommandOptions } from "./command-options.ts";
import { raceFile } from "./files/race-transactions.ts";
import type { RaceInput } from "./race-input.ts";

const failureWarning =
  "An interleaving fails. Counting the others; pass --first to stop at this point.\n";

/** Starts a server, and races a SQL file or an application on it. */
export function raceInput(
  input: RaceInput,
  options: RaceCommandOptions & { readonly mode?: RaceMode },
  { progress, error, width, withServer = useServer, watchMs }: RaceCommandContext,
  reportOptions?: ReportOptions,
): Promise<RaceResult> {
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
      ((partial: RaceResult) => warn(`${renderRaceText(partial, width, false, reportOptions)}\n`));
    const fileOptions = { ...commonOptions, logs, onViolation, sources: reportOptions?.sources };
    return withServer((socketDirectory) => raceFile(socketDirectory, input.file, fileOptions));
  }
  const onViolation = warn && (() => warn(failureWarning));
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
