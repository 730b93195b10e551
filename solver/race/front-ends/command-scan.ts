import { encodeScan, type Scan } from "@receipts/formats/solver/scan.ts";
import { RaceProblem } from "../common/problem.ts";
import type { CommandSettings } from "./applications/parse-call.ts";
import type { RaceCommandContext, RaceCommandOptions } from "./command-options.ts";
import { withApplicationInput } from "./command-race.ts";
import { type RaceInput, readExpectedScan } from "./race-input.ts";
import { compareScans, isIncomplete } from "./scan/compare-scans.ts";
import { hideRaceTokens, hideScanTokens } from "./scan/redact.ts";
import { assertSaveDirectory, saveFindings } from "./scan/save-findings.ts";
import { scanApplication } from "./scan/scan-application.ts";
import { toScanDocument } from "./scan/scan-document.ts";
import { failsScan, type ScanResult } from "./scan/scan-result.ts";
import { renderRaceLine, renderScanText } from "./scan/scan-text.ts";

/** The flags that apply only to a single race. */
const singleRaceFlags = ["first", "suggest", "replay"] as const;

/** Most races need no more, and each further one multiplies the number of runs. */
const preemptionsDefault = 1;

/** Throws if a flag would have to be ignored, because `--scan` is given or missing. */
export function assertScanFlags(options: RaceCommandOptions): void {
  if (options.scan === undefined && options.save !== undefined)
    throw new RaceProblem("--save writes the findings of a scan. Add --scan, or remove --save.");
  const flag = singleRaceFlags.find(
    (name) => options[name] !== undefined && options[name] !== false,
  );
  if (options.scan === undefined || flag === undefined) return;
  throw new RaceProblem(
    `--${flag} applies to a single race, and cannot be combined with --scan. Save the findings with --save, and pass it to the race of one.`,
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
  const { preemptions = preemptionsDefault, expect, save, format } = options;
  const expected = expect === undefined ? undefined : readExpectedScan(expect, context);
  if (save !== undefined) assertSaveDirectory(save);
  // Standard output then holds only the document.
  const print = format === "json" ? error : out;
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
        onRace: (race) => print(renderRaceLine(hideRaceTokens(race))),
      }),
  );
  const status = await reportScan(scan, expected, options, context);
  const { levels, runs, steps, ignoreOrder } = options;
  if (save !== undefined)
    print(saveFindings(scan, save, { levels, preemptions, runs, steps, ignoreOrder }));
  return status;
}

/** Writes and prints the result, and returns the exit status. */
async function reportScan(
  scan: ScanResult,
  expected: Scan | undefined,
  { result, report, expect, format, fullTrace, strict: isStrict = false }: RaceCommandOptions,
  { write, out, error, width }: RaceCommandContext,
): Promise<number> {
  const document = toScanDocument(scan);
  const json = encodeScan(document);
  const textOptions = { width, isStrict, isFullTrace: fullTrace };
  const page =
    report === undefined
      ? ""
      : (await import("./scan/scan-page.ts")).renderScanPage(scan, document, isStrict, textOptions);
  out(format === "json" ? json : renderScanText(hideScanTokens(scan), textOptions));
  write([
    { path: result, text: json },
    { path: report, text: page },
  ]);
  const hasGap = isStrict && isIncomplete(document, expected);
  if (expected === undefined)
    return hasGap || scan.races.some((race) => failsScan(race, isStrict)) ? 1 : 0;
  const differences = compareScans(expected, document, isStrict);
  for (const { message } of differences) error(`${expect}: ${message}.\n`);
  return hasGap || differences.some(({ fails }) => fails) ? 1 : 0;
}
