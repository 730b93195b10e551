import type { Race } from "@receipts/formats/solver/race.ts";
import type { Varying } from "../explore/varying.ts";
import { runsMaxDefault } from "../limits.ts";
import type { ExploredLevel, Judge, LevelOptions } from "../race-level.ts";
import { withChangedTables } from "../result/changed-tables.ts";
import { writeRace } from "../result/write-race.ts";
import type { Call } from "../run/side.ts";
import type { World } from "../run/world.ts";
import {
  errorRule,
  exceptionCheck,
  type SerialOptions,
  serialJudge,
  withDefaultRules,
} from "../serial.ts";
import type { Driver } from "./application-driver.ts";
import { ruleCheck } from "./rule.ts";
import { watchingCalls } from "./taking-part.ts";
import type { RaceOfCalls } from "./types.ts";

export const connectionsDefault = 10;

/** The source and labels of a published race. */
export type Named = Pick<Race, "source" | "title"> & {
  /** The rule's name. */
  readonly rule: string;
};

export type RacedCalls = {
  readonly race: Race;
  readonly runs: number;
  /** The reasons why calls are blocked indefinitely. */
  readonly notes: readonly string[];
  /** What the calls did that the race does not explore in full. */
  readonly unexplored: readonly string[];
  /** Why the race proves nothing: a call sends no statement, or always fails. */
  readonly silence: string | undefined;
  readonly failure: string | undefined;
};

export type Given = RaceOfCalls & {
  /** Called with the result so far, when an order fails and the race goes on. */
  readonly onViolation?: (race: Race) => void;
};

export type Asked = Given & { readonly named: Named | undefined };

/** How the calls reach the scheduler: through the pool that they are given, or through the proxy. */
export type Racer = {
  readonly calls: readonly Call[];
  readonly before: () => unknown;
  readonly explore: (options: LevelOptions) => Promise<ExploredLevel>;
  readonly driver: Driver;
  readonly connectionsMax?: number;
};

/** Explores the orders of some calls, and judges each by the test's rule. */
export async function racePass(
  world: World,
  asked: Asked,
  { calls, before, explore, driver, ...limits }: Racer,
): Promise<Omit<RacedCalls, "unexplored">> {
  const { named, rule, isolation = "read committed", runs: runsMax = runsMaxDefault } = asked;
  const names = Object.keys(asked.calls);
  const varying: Varying = { columns: new Set(), places: new Set() };
  const serial = { level: isolation, varying, before, ...limits };
  const complaints: string[] = [];
  const notes = new Set<string>();
  const title = named?.rule ?? "the rule";
  const check = rule && ruleCheck(world.observer, { names, rule, title, driver });
  const judge =
    check === undefined
      ? serialJudge(world, calls, serial)
      : judgeOf(world, calls, { ...serial, check, complaints });
  const watching = watchingCalls(names);
  const write = (found: ExploredLevel) => {
    const head = {
      source: named?.source ?? { path: names.join(", "), sha256: "0".repeat(64) },
      title: named?.title ?? "",
      transactions: names,
      rules: complaints.map((name) => ({ name, sql: null })),
    };
    const written = writeRace(world, head, [{ level: isolation, ...found }], varying);
    return rule === undefined ? withDefaultRules(written) : written;
  };
  const explored = await explore({
    ...serial,
    judge: watching.watched(judge),
    isEach: false,
    runsMax,
    stopsAtFirst: asked.first,
    onViolation: (found) => asked.onViolation?.(write(found)),
    onStuck: (why) => {
      for (const each of why) notes.add(each);
    },
  });
  if (named !== undefined && complaints.length === 0) complaints.push(named.rule);
  const race = write(explored);
  return {
    race: named === undefined ? race : withChangedTables(race),
    runs: explored.runs,
    notes: [...notes],
    silence: watching.silence(),
    failure: watching.failure(),
  };
}

type JudgeOptions = SerialOptions & {
  readonly check: ReturnType<typeof ruleCheck>;
  /** Collects the names of the rules. */
  readonly complaints: string[];
};

/** Returns a judge that counts each distinct failure message as a separate rule. */
function judgeOf(world: World, calls: readonly Call[], options: JudgeOptions): Judge {
  const { check, complaints } = options;
  const isUnexpected = exceptionCheck(world, calls, options);
  return async (ran) => {
    // The rule goes first, because the serial orders reset the database.
    const complaint = (await check(ran)) ?? ((await isUnexpected(ran)) ? errorRule : undefined);
    if (complaint === undefined) return [];
    if (!complaints.includes(complaint)) complaints.push(complaint);
    return [complaints.indexOf(complaint)];
  };
}
