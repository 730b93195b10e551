import { encodeRace, type Race, type RaceLevel } from "@receipts/formats/solver/race.ts";
import { raceApplication } from "./application/race-application.ts";
import {
  isSandboxed,
  noSandboxVariable,
  rerunInSandbox,
  sandboxTemporary,
} from "./application/sandbox.ts";
import { RaceProblem } from "./problem.ts";
import {
  type InputFlags,
  type InputWorld,
  type RaceInput,
  readEarlierRace,
  readInput,
} from "./race-input.ts";
import { raceFile } from "./race-transactions.ts";
import { differencesFrom } from "./report/compare.ts";
import { raceText } from "./report/text.ts";
import { hasErrors, passes } from "./result/errors.ts";
import { canSpawn, useServer } from "./server/use-server.ts";

export type Level = RaceLevel["level"];

export type RaceOptions = InputFlags & {
  readonly levels: readonly Level[];
  readonly runs: number;
  readonly first?: boolean | undefined;
  /** The names of log tables, separated by commas. */
  readonly logs?: string | undefined;
  readonly result?: string | undefined;
  readonly report?: string | undefined;
  readonly expect?: string | undefined;
  /** Whether a database error fails the race although the rules hold. */
  readonly strict?: boolean;
  readonly format: "text" | "json";
};

/** The files and output streams that the command uses. */
export type RaceWorld = InputWorld & {
  /** Writes all of the files that have a path, or none. */
  readonly write: (
    files: readonly { readonly path: string | undefined; readonly text: string }[],
  ) => void;
  readonly out: (text: string) => void;
  readonly progress: (text: string) => void;
  /** Characters in a line of the text. */
  readonly width: number;
};

const unsandboxed =
  "warning: --no-sandbox: if the application ignores DATABASE_URL, it migrates and changes its usual database.\n";

/** Decides every order of a file's transactions or an application's calls, and returns the exit status. */
export async function raceTask(
  path: string | undefined,
  options: RaceOptions,
  world: RaceWorld,
): Promise<number> {
  try {
    const input = readInput(path, options, world);
    const earlier =
      options.expect === undefined ? undefined : readEarlierRace(options.expect, world);
    if ("settings" in input && !isSandboxed()) {
      if (!canSpawn())
        throw new RaceProblem("This process is not allowed to start an application.");
      if (!skipsSandbox(options, world)) return await rerunInSandbox(input.directory);
    }
    return await conclude(await race(input, options, world), earlier, options, world);
  } catch (error) {
    if (!(error instanceof RaceProblem)) throw error;
    const { line, message } = error;
    const place = line === undefined ? "" : `${path}:${line}: `;
    // A message of several lines may end with a program's output.
    world.error(`${place}${message.includes("\n") ? message : `${message.replace(/\.$/, "")}.`}\n`);
    return 2;
  }
}

/** Returns whether the caller has turned the sandbox off, and warns if the flag did. */
function skipsSandbox({ noSandbox }: RaceOptions, world: RaceWorld): boolean {
  if (noSandbox) world.error(unsandboxed);
  return noSandbox || process.env[noSandboxVariable] === "1";
}

function race(
  input: RaceInput,
  options: RaceOptions,
  { progress, error, width }: RaceWorld,
): Promise<Race> {
  const logs = options.logs?.split(",").map((name) => name.trim()) ?? [];
  const common = {
    source: input.source,
    levels: options.levels,
    runsMax: options.runs,
    stopsAtFirst: options.first,
    onRun: (level: Level, runs: number) => progress(`${level}: ${runs} interleavings run`),
  };
  // With --expect, a violation is not a failure.
  const warn = options.expect === undefined ? error : undefined;
  if ("file" in input) {
    const onViolation = warn && ((sofar: Race) => warn(`${raceText(sofar, width)}\n`));
    return useServer((folder) => raceFile(folder, input.file, { ...common, logs, onViolation }));
  }
  const unsaid = [
    "An interleaving fails. Counting the others; pass --first to stop at this point.\n",
  ];
  const onViolation = () => unsaid.splice(0).forEach((text) => void warn?.(text));
  const { settings, directory } = input;
  const all = {
    ...settings,
    logs: [...settings.logs, ...logs],
    restart: settings.restart || options.restart,
  };
  return useServer(
    (folder) =>
      raceApplication(folder, all, { ...common, directory, onStage: progress, onViolation }),
    isSandboxed() ? sandboxTemporary : undefined,
  );
}

/** Writes and prints the result, and returns the exit status. */
async function conclude(
  raced: Race,
  earlier: Race | undefined,
  options: RaceOptions,
  world: RaceWorld,
): Promise<number> {
  const { result, report, expect, strict = false } = options;
  const json = encodeRace(raced);
  const page =
    report === undefined ? "" : (await import("./page/race-page.ts")).racePage(raced, strict);
  world.write([
    { path: result, text: json },
    { path: report, text: page },
  ]);
  world.out(options.format === "json" ? json : raceText(raced, world.width, strict));
  if (earlier === undefined) return passes(raced, strict) ? 0 : 1;
  const differences = differencesFrom(earlier, raced);
  for (const each of differences) world.error(`${expect}: ${each}.\n`);
  return differences.length === 0 && !(strict && hasErrors(raced)) ? 0 : 1;
}
