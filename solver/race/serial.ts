import type { RaceAnswer, RaceLevel } from "@receipts/formats/solver/race.ts";
import { compareTurns, type Varying } from "./explore/varying.ts";
import type { Judge } from "./race-level.ts";
import { answerOf, committedOf, type Reading } from "./result/committed.ts";
import { type RanOrder, runOrder } from "./run/run-order.ts";
import type { Call } from "./run/side.ts";
import type { Tables, World } from "./run/world.ts";

/** The name of the default rule, serializability. */
export const serialRule = "it ends as if one had gone after the other";

/** An order that is over, with the tables that it left. */
type Left = { readonly ran: RanOrder; readonly tables: Tables };

export type SerialOptions = {
  readonly level: RaceLevel["level"];
  readonly varying: Varying;
  readonly connectionsMax?: number;
};

/**
 * Returns a judge of serializability: an order's tables and answers must match those of some serial order. The
 * serial orders leave out calls that failed. Numbers from sequences are not compared, since sequences are not
 * transactional.
 */
export function serialJudge(world: World, calls: readonly Call[], options: SerialOptions): Judge {
  const { schema } = world;
  const { varying } = options;
  const known = new Map<string, readonly Left[]>();
  const take = async (places: readonly number[]): Promise<Left> => {
    const alone = calls.map(({ name, run }, at) => {
      return { name, run: places.includes(at) ? run : async () => undefined };
    });
    const choose = (_: number, able: readonly number[]) =>
      places.find((place) => able.includes(place)) ?? -1;
    const { level, connectionsMax = Number.POSITIVE_INFINITY } = options;
    const order = { level, connectionsMax, choose, known: [] };
    const ran = await runOrder(world, alone, order);
    return { ran, tables: await world.readTables() };
  };
  const takeAll = async (places: readonly number[]): Promise<readonly Left[]> => {
    const all: Left[] = [];
    for (const order of permutations(places)) all.push(await take(order));
    const [first] = all;
    // Repeat the first order to see which values vary.
    const again = first === undefined ? undefined : await take(places);
    for (const [at, turn] of (first?.ran.turns ?? []).entries()) {
      const other = again?.ran.turns[at];
      if (other !== undefined) compareTurns(turn, other, varying, schema.tables);
    }
    return all;
  };
  return async (ran) => {
    const places = [...calls.keys()].filter((place) => ran.ended[place]?.ok === true);
    const left = { ran, tables: await world.readTables() };
    const key = places.join();
    const serial = known.get(key) ?? (await takeAll(places));
    known.set(key, serial);
    const reading = { tables: schema.tables, varying: withNumbers(varying, schema.numbered) };
    const end = endText(left, places, reading);
    return serial.some((one) => endText(one, places, reading) === end) ? [] : [0];
  };
}

function withNumbers(varying: Varying, numbered: ReadonlySet<string>): Varying {
  return { ...varying, columns: new Set([...varying.columns, ...numbered]) };
}

/** Returns the observable outcome of an order: the tables, and the answers of each call's last transaction. */
function endText({ ran, tables }: Left, places: readonly number[], reading: Reading): string {
  const told = new Map<number, RaceAnswer[]>();
  const texts = new Map<number, string>();
  for (const { who, statement, answers } of ran.turns) {
    // Discard the answers of an earlier attempt.
    if (statement.begin !== undefined) told.set(who, []);
    texts.set(who, statement.text);
    for (const [whose, answer] of answers) {
      const list = told.get(whose) ?? [];
      told.set(whose, [...list, answerOf(texts.get(whose) ?? "", answer, reading)]);
    }
  }
  return JSON.stringify([committedOf(tables, reading), places.map((place) => told.get(place))]);
}

function permutations(places: readonly number[]): readonly (readonly number[])[] {
  if (places.length < 2) return [places];
  return places.flatMap((first) =>
    permutations(places.filter((place) => place !== first)).map((rest) => [first, ...rest]),
  );
}
