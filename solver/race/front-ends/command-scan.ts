import { RaceProblem } from "../common/problem.ts";
import type { CommandSettings } from "./applications/parse-call.ts";
import type { RaceCommandContext, RaceCommandOptions } from "./command-options.ts";
import { withApplicationInput } from "./command-race.ts";
import type { RaceInput } from "./race-input.ts";
import { scanApplication } from "./scan/scan-application.ts";
import { failsScan } from "./scan/scan-result.ts";
import { renderRaceLine, renderScanText } from "./scan/scan-text.ts";

/** The flags that apply only to a single race. */
const singleRaceFlags = ["first", "suggest", "replay", "result", "report", "expect"] as const;

/** Most races need no more, and each further one multiplies the number of runs. */
const preemptionsDefault = 1;

/** Throws if `--scan` is combined with a flag that it would have to ignore. */
export function assertScanFlags(options: RaceCommandOptions): void {
  const flag =
    singleRaceFlags.find((name) => options[name] !== undefined && options[name] !== false) ??
    (options.format === "json" ? "format json" : undefined);
  if (options.scan === undefined || flag === undefined) return;
  throw new RaceProblem(
    `--${flag} applies to a single race, and cannot be combined with --scan. Remove it, or give two requests with --call.`,
  );
}

/** Runs `yichus race --scan`, prints its result, and returns the exit status. */
export async function runScan(
  input: Extract<RaceInput, { settings: unknown }>,
  command: CommandSettings,
  options: RaceCommandOptions,
  context: RaceCommandContext,
): Promise<number> {
  const { out, error, progress, width } = context;
  const { preemptions = preemptionsDefault, strict: isStrict = false, fullTrace } = options;
  const scan = await withApplicationInput(
    input,
    { ...options, preemptions },
    context,
    (socketDirectory, settings, applicationOptions) =>
      scanApplication(socketDirectory, settings, {
        ...applicationOptions,
        command,
        // A progress line that wraps cannot be erased.
        onStage: (stage) => progress(stage.slice(0, width - 1)),
        onCommandFailure: (failure) =>
          error(
            `warning: scanning only the requests that were recorded, because the scan command failed with ${failure}\n`,
          ),
        onRace: (race) => out(renderRaceLine(race)),
      }),
  );
  out(renderScanText(scan, { width, isStrict, isFullTrace: fullTrace }));
  return scan.races.some((race) => failsScan(race, isStrict)) ? 1 : 0;
}
