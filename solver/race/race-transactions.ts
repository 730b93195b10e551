import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import type { Varying } from "./explore/varying.ts";
import { fillMarks } from "./file/marks.ts";
import { callOf, type Read } from "./file/program.ts";
import type { RaceFile } from "./file/race-file.ts";
import { RaceProblem } from "./problem.ts";
import { type Judge, raceLevel } from "./race-level.ts";
import { writeRace } from "./result/write-race.ts";
import { type DatabaseAddress, inDatabase, isFromServer, lineOf } from "./run/session.ts";
import { openWorld, type World } from "./run/world.ts";
import { serialJudge, serialRule } from "./serial.ts";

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
  const calls = file.transactions.map(callOf);
  const world = await setUp(place, file);
  const varying: Varying = { columns: new Set(), places: new Set() };
  try {
    const explored = [];
    for (const level of levels) {
      const judge =
        file.rules.length > 0
          ? judgeOf(world, file)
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
      rules: rules.length > 0 ? rules : [{ name: serialRule, sql: null }],
    };
    return writeRace(world, head, explored, varying);
  } finally {
    await world.close();
  }
}

async function setUp(place: DatabaseAddress, { setup, transactions }: RaceFile): Promise<World> {
  try {
    return await openWorld(place, { setup: setup.text, sides: transactions.length });
  } catch (error) {
    if (!isFromServer(error)) throw error;
    const line = lineOf(setup.text, error.position ?? "1");
    throw new RaceProblem(error.message, setup.line + line - 1);
  }
}

/** Returns a judge for the file's rules. As in a CHECK, false breaks a rule and null does not. */
function judgeOf({ observer }: World, { transactions, rules }: RaceFile): Judge {
  return async ({ ended }) => {
    const read = new Map(
      transactions.map(({ name }, at) => {
        const end = ended[at];
        return [name, end?.ok === true ? (end.returned as Read) : {}];
      }),
    );
    const broken: number[] = [];
    for (const [at, { text, line }] of rules.entries()) {
      const filled = fillMarks(text, ({ of, column, isTight }) => {
        const known = of === undefined ? undefined : read.get(of);
        return known === undefined && !isTight ? undefined : (known?.[column] ?? null);
      });
      const { rows } = await observer
        .query<unknown[]>({ text: filled, rowMode: "array" })
        .catch((error) => {
          throw isFromServer(error) ? new RaceProblem(error.message, line) : error;
        });
      const answer = rows[0]?.[0] ?? null;
      if (answer !== null && typeof answer !== "boolean") {
        throw new RaceProblem("a rule must return true or false", line);
      }
      if (answer === false) broken.push(at);
    }
    return broken;
  };
}
