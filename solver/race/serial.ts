import { inspect } from "node:util";
import type { Race, RaceAnswer, RaceLevel } from "@receipts/formats/solver/race.ts";
import { compareTurns, type Varying } from "./explore/varying.ts";
import { CallFailure } from "./problem.ts";
import type { Judge } from "./race-level.ts";
import { answerOf, committedOf, type Reading } from "./result/committed.ts";
import { type RanOrder, runOrder } from "./run/run-order.ts";
import type { Call, Ended } from "./run/side.ts";
import type { Tables, World } from "./run/world.ts";
import { sqlStateOf } from "./sql-state.ts";

/** The name of the default rule, serializability. */
export const serialRule = "it ends as if one had gone after the other";

/** The name of the rule that a result gains when a call fails only under concurrency. */
export const errorRule = "no error occurs that no serial order produces";

/** An order that is over, with the tables that it left. */
type Left = { readonly ran: RanOrder; readonly tables: Tables };

export type SerialOptions = {
  readonly level: RaceLevel["level"];
  readonly varying: Varying;
  readonly connectionsMax?: number;
  /** Called before every serial order. */
  readonly before?: (() => unknown) | undefined;
  /** Whether to compare what the calls return, in place of the answers to their statements. */
  readonly comparesResults?: boolean;
};

/**
 * Returns the default judge. Rule 0 is serializability: an order's tables and answers must match those of some
 * serial order, of all calls or of those that succeeded. Rule 1 is `errorRule`: the calls that fail must fail
 * alike in some serial order. A call with a serialization failure is left out, since it is to be retried. Numbers
 * from sequences are not compared, since sequences are not transactional.
 */
export function serialJudge(world: World, calls: readonly Call[], options: SerialOptions): Judge {
  const { schema } = world;
  const serialOrders = serialOrdersOf(world, calls, options);
  return async (ran) => {
    const left = { ran, tables: await world.readTables() };
    const failures = ran.ended.map(failureOf);
    const succeeded = [...calls.keys()].filter((place) => failures[place] === undefined);
    const counted = [...calls.keys()].filter((place) => failures[place] !== "40001");
    const matches = (serial: readonly Left[]) => {
      const varying = withNumbers(options.varying, schema.numbered);
      const textOf = options.comparesResults === true ? resultText : endText;
      const text = (one: Left) => textOf(one, succeeded, { tables: schema.tables, varying });
      const end = text(left);
      return serial.some((one) => text(one) === end);
    };
    if (counted.length === succeeded.length) return matches(await serialOrders(counted)) ? [] : [0];
    const alike = (await serialOrders(counted)).filter(({ ran: { ended } }) =>
      counted.every((at) => failures[at] === undefined || failures[at] === failureOf(ended[at])),
    );
    if (alike.length === 0) return [1];
    return matches(alike) || matches(await serialOrders(succeeded)) ? [] : [0];
  };
}

/** Returns a check for exceptions that are not database errors and that no serial order throws. */
export function exceptionCheck(
  world: World,
  calls: readonly Call[],
  options: SerialOptions,
): (ran: RanOrder) => Promise<boolean> {
  const serialOrders = serialOrdersOf(world, calls, options);
  return async (ran) => {
    const thrown = [...ran.ended.entries()].filter(
      ([, end]) => end?.ok === false && sqlStateOf(end.thrown) === undefined,
    );
    if (thrown.length === 0) return false;
    const serial = await serialOrders([...calls.keys()]);
    return thrown.some(([at, end]) =>
      serial.every((one) => failureOf(one.ran.ended[at]) !== failureOf(end)),
    );
  };
}

/** Returns the rules of a race without explicit ones. `errorRule` is listed only if an order breaks it. */
export function withDefaultRules(race: Race): Race {
  const isUsed = race.nodes.some((node) => !Array.isArray(node) && node.broken.includes(1));
  const names = isUsed ? [serialRule, errorRule] : [serialRule];
  return { ...race, rules: names.map((name) => ({ name, sql: null })) };
}

/** Adds `errorRule` after the explicit rules of a race, if an order breaks it. */
export function withErrorRule(race: Race): Race {
  const place = race.rules.length;
  const isUsed = race.nodes.some((node) => !Array.isArray(node) && node.broken.includes(place));
  return isUsed ? { ...race, rules: [...race.rules, { name: errorRule, sql: null }] } : race;
}

/** Identifies a failure by its SQLSTATE, or by its message without the ids, times and amounts in it. */
function failureOf(ended: Ended | undefined): string | undefined {
  if (ended?.ok !== false) return undefined;
  const { thrown } = ended;
  if (thrown instanceof CallFailure) return sqlStateOf(thrown) ?? thrown.message;
  const text = thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : inspect(thrown);
  return sqlStateOf(thrown) ?? text.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? "#" : word));
}

/** Returns a function that runs some of the calls in each serial order, and remembers the results. */
function serialOrdersOf(
  world: World,
  calls: readonly Call[],
  options: SerialOptions,
): (places: readonly number[]) => Promise<readonly Left[]> {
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
    const order = { level, connectionsMax, choose, known: [], before: options.before };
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
  return async (places) => {
    const serial = known.get(places.join()) ?? (await takeAll(places));
    known.set(places.join(), serial);
    return serial;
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

/** Returns the tables that an order left, and the values that its calls returned. */
function resultText({ ran, tables }: Left, places: readonly number[], reading: Reading): string {
  return JSON.stringify([committedOf(tables, reading), places.map((place) => ran.ended[place])]);
}

function permutations(places: readonly number[]): readonly (readonly number[])[] {
  if (places.length < 2) return [places];
  return places.flatMap((first) =>
    permutations(places.filter((place) => place !== first)).map((rest) => [first, ...rest]),
  );
}
