import { createHash } from "node:crypto";
import {
  decodeRace,
  encodeRace,
  type Race,
  type RaceLevel,
} from "@receipts/formats/solver/race.ts";
import { decodeText } from "./file/decode.ts";
import { parseRaceFile } from "./file/parse-file.ts";
import type { RaceFile } from "./file/race-file.ts";
import { RaceProblem } from "./problem.ts";
import { raceFile } from "./race-transactions.ts";
import { differencesFrom } from "./report/compare.ts";
import { raceText } from "./report/text.ts";
import { hasErrors, passes } from "./result/errors.ts";
import { useServer } from "./server/use-server.ts";

export type Level = RaceLevel["level"];

export type RaceOptions = {
  readonly levels: readonly Level[];
  readonly runs: number;
  readonly first?: boolean | undefined;
  /** The names of log tables, separated by commas. */
  readonly logs?: string | undefined;
  readonly result?: string | undefined;
  readonly expect?: string | undefined;
  /** Whether a database error fails the race although the rules hold. */
  readonly strict?: boolean;
  readonly format: "text" | "json";
};

/** The files and output streams that the command uses. */
export type RaceWorld = {
  /** `why` continues "cannot be read: ". */
  readonly read: (
    path: string,
  ) =>
    | { readonly ok: true; readonly octets: Uint8Array }
    | { readonly ok: false; readonly why: string };
  /** Writes a file. On failure, reports the reason and returns false. */
  readonly write: (path: string, text: string) => boolean;
  readonly out: (text: string) => void;
  readonly error: (text: string) => void;
  /** Reports progress; `undefined` when none is shown. */
  readonly progress: ((level: Level, runs: number) => void) | undefined;
  /** Characters in a line of the text. */
  readonly width: number;
};

/** Decides every order of a file's transactions, and returns the exit status. */
export async function raceTask(
  path: string,
  options: RaceOptions,
  world: RaceWorld,
): Promise<number> {
  const asked = readInputs(path, options, world);
  const raced = "faults" in asked ? asked : await race(path, asked, options, world);
  if ("faults" in raced) {
    for (const fault of raced.faults) world.error(`${fault}\n`);
    return 2;
  }
  const json = encodeRace(raced);
  if (options.result !== undefined && !world.write(options.result, json)) return 2;
  const { strict = false } = options;
  world.out(options.format === "json" ? json : raceText(raced, world.width, strict));
  if ("faults" in asked || asked.earlier === undefined) return passes(raced, strict) ? 0 : 1;
  const differences = differencesFrom(asked.earlier, raced);
  for (const each of differences) world.error(`${options.expect}: ${each}.\n`);
  return differences.length === 0 && !(strict && hasErrors(raced)) ? 0 : 1;
}

type Faults = { readonly faults: readonly string[] };

type Inputs = {
  readonly file: RaceFile;
  readonly sha256: string;
  /** The result given to `--expect`, whose counts must match. */
  readonly earlier: Race | undefined;
};

function readInputs(path: string, { expect }: RaceOptions, world: RaceWorld): Inputs | Faults {
  const source = readText(path, world);
  if (!source.ok) return { faults: [source.fault] };
  const parsed = parseRaceFile(source.text);
  if (!parsed.ok) {
    return { faults: parsed.problems.map(({ line, message }) => `${path}:${line}: ${message}.`) };
  }
  for (const { line, message } of parsed.warnings) {
    world.error(`${path}:${line}: warning: ${message}.\n`);
  }
  const earlier = expect === undefined ? undefined : readRace(expect, world);
  if (earlier?.ok === false) return { faults: [earlier.fault] };
  return { file: parsed.file, sha256: source.sha256, earlier: earlier?.race };
}

async function race(
  path: string,
  { file, sha256 }: Inputs,
  { levels, runs, first, logs, expect }: RaceOptions,
  { progress, error: warn, width }: RaceWorld,
): Promise<Race | Faults> {
  const source = { path: path.replaceAll("\\", "/"), sha256 };
  const search = {
    stopsAtFirst: first,
    logs: logs?.split(",").map((name) => name.trim()),
    // With --expect, a violation is not a failure.
    onViolation:
      expect === undefined ? (sofar: Race) => warn(`${raceText(sofar, width)}\n`) : undefined,
  };
  try {
    return await useServer((folder) =>
      raceFile(folder, file, { source, levels, runsMax: runs, onRun: progress, ...search }),
    );
  } catch (error) {
    if (!(error instanceof RaceProblem)) throw error;
    const place = error.line === undefined ? "" : `${path}:${error.line}: `;
    return { faults: [`${place}${error.message.replace(/\.$/, "")}.`] };
  }
}

type ReadText =
  | { readonly ok: true; readonly text: string; readonly sha256: string }
  | { readonly ok: false; readonly fault: string };

function readText(path: string, { read }: RaceWorld): ReadText {
  const found = read(path);
  const decoded = found.ok ? decodeText(found.octets) : found;
  if (!decoded.ok) return { ok: false, fault: `${path}: cannot be read: ${decoded.why}.` };
  const digest = createHash("sha256").update(found.ok ? found.octets : "");
  return { ok: true, text: decoded.text, sha256: digest.digest("hex") };
}

function readRace(
  path: string,
  world: RaceWorld,
): { readonly ok: true; readonly race: Race } | { readonly ok: false; readonly fault: string } {
  const source = readText(path, world);
  if (!source.ok) return source;
  try {
    return { ok: true, race: decodeRace(source.text) };
  } catch {
    return { ok: false, fault: `${path}: not a yichus race result.` };
  }
}
