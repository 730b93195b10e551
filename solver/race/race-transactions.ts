import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import type { Varying } from "./explore/varying.ts";
import { refuseIfNothingCommits } from "./file/commits.ts";
import { callOf, readTypeNames } from "./file/program.ts";
import type { RaceFile } from "./file/race-file.ts";
import { rulesJudge } from "./file/rules.ts";
import { loadSetup } from "./load-setup.ts";
import { raceLevel } from "./race-level.ts";
import { writeRace } from "./result/write-race.ts";
import { type DatabaseAddress, inDatabase } from "./run/session.ts";
import { openWorld } from "./run/world.ts";
import { serialJudge, withDefaultRules } from "./serial.ts";

export type FileOptions = {
  readonly source: Race["source"];
  readonly levels: readonly RaceLevel["level"][];
  readonly runsMax: number;
  readonly isEach?: boolean;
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
  { source, levels, runsMax, isEach = false, onRun = () => undefined }: FileOptions,
): Promise<Race> {
  await loadSetup(place, file.setup);
  const world = await openWorld(place, { setup: "", sides: file.transactions.length });
  const varying: Varying = { columns: new Set(), places: new Set() };
  try {
    const types = await readTypeNames(world.observer);
    const calls = file.transactions.map((transaction) => callOf(transaction, types));
    const explored = [];
    for (const level of levels) {
      const judge =
        file.rules.length > 0
          ? rulesJudge(world.observer, file)
          : serialJudge(world, calls, { level, varying });
      const heard = (runs: number) => onRun(level, runs);
      const options = { level, judge, varying, isEach, runsMax, onRun: heard };
      explored.push({ level, ...(await raceLevel(world, calls, options)) });
    }
    const rules = file.rules.map(({ name, text }) => ({ name, sql: text }));
    const head = {
      source,
      title: file.title,
      transactions: file.transactions.map(({ name }) => name),
      rules,
    };
    const race = writeRace(world, head, explored, varying);
    refuseIfNothingCommits(file.transactions, race);
    return rules.length > 0 ? race : withDefaultRules(race);
  } finally {
    await world.close();
  }
}
