import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import type { Varying } from "./explore/varying.ts";
import { refuseIfNothingCommits } from "./file/commits.ts";
import { callOf, readTypeNames } from "./file/program.ts";
import type { RaceFile } from "./file/race-file.ts";
import { rulesJudge } from "./file/rules.ts";
import { loadSetup } from "./load-setup.ts";
import { raceLevel } from "./race-level.ts";
import { writeRace } from "./result/write-race.ts";
import { inDatabase } from "./run/database.ts";
import type { DatabaseAddress } from "./run/session.ts";
import { openWorld } from "./run/world.ts";
import { serialJudge, withDefaultRules } from "./serial.ts";

export type FileOptions = {
  readonly source: Race["source"];
  readonly levels: readonly RaceLevel["level"][];
  readonly runsMax: number;
  readonly isEach?: boolean;
  /** Whether to stop at the first order that is broken. */
  readonly stopsAtFirst?: boolean | undefined;
  /** The tables whose row order does not matter. */
  readonly logs?: readonly string[] | undefined;
  /** Called once with the result so far, when the first order is broken and the race goes on. */
  readonly onViolation?: ((race: Race) => void) | undefined;
  /** Called after every order. */
  readonly onRun?: ((level: RaceLevel["level"], runs: number) => void) | undefined;
};

/** Races a file's transactions in a temporary database, and returns the result. */
export function raceFile(host: string, file: RaceFile, options: FileOptions): Promise<Race> {
  return inDatabase(host, (place) => raceIn(place, file, options));
}

async function raceIn(
  place: DatabaseAddress,
  file: RaceFile,
  { source, levels, runsMax, isEach = false, onRun, stopsAtFirst, logs, onViolation }: FileOptions,
): Promise<Race> {
  await loadSetup(place, file.setup);
  const world = await openWorld(place, { sides: file.transactions.length, logs });
  const varying: Varying = { columns: new Set(), places: new Set() };
  try {
    const types = await readTypeNames(world.observer);
    const calls = file.transactions.map((transaction) => callOf(transaction, types));
    const rules = file.rules.map(({ name, text }) => ({ name, sql: text }));
    const head = {
      source,
      title: file.title,
      transactions: file.transactions.map(({ name }) => name),
      rules,
    };
    const write = (found: Parameters<typeof writeRace>[2]) => {
      const written = writeRace(world, head, found, varying);
      return rules.length > 0 ? written : withDefaultRules(written);
    };
    const explored = [];
    let isReported = false;
    for (const level of levels) {
      const own = rulesJudge(world.observer, head.transactions, file.rules);
      const judge = rules.length > 0 ? own.judge : serialJudge(world, calls, { level, varying });
      const found = await raceLevel(world, calls, {
        level,
        judge,
        varying,
        isEach,
        runsMax,
        stopsAtFirst,
        onRun: (runs) => onRun?.(level, runs),
        onViolation: (sofar) => {
          if (!isReported) onViolation?.(write([{ level, ...sofar }]));
          isReported = true;
        },
      });
      const isPass = !found.isBroken && found.undecided === undefined;
      const notes = [...(found.notes ?? []), ...(isPass ? own.notes() : [])];
      explored.push({ level, ...found, notes });
      if (found.isBroken && stopsAtFirst === true) break;
    }
    const race = write(explored);
    refuseIfNothingCommits(file.transactions, race);
    return race;
  } finally {
    await world.close();
  }
}
