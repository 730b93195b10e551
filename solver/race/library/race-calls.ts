import type { Race } from "@receipts/formats/solver/race.ts";
import type { Varying } from "../explore/varying.ts";
import { runsMaxDefault } from "../limits.ts";
import { RaceProblem } from "../problem.ts";
import { type ExploredLevel, type Judge, raceLevel } from "../race-level.ts";
import { withChangedTables } from "../result/changed-tables.ts";
import { passes } from "../result/errors.ts";
import { writeRace } from "../result/write-race.ts";
import { inDatabase } from "../run/database.ts";
import type { Call } from "../run/side.ts";
import { openWorld, type World } from "../run/world.ts";
import {
  errorRule,
  exceptionCheck,
  type SerialOptions,
  serialJudge,
  withDefaultRules,
} from "../serial.ts";
import { watchActivity } from "./activity.ts";
import { applicationDriver, type Driver } from "./application-driver.ts";
import { ruleCheck } from "./rule.ts";
import { applicationCall, type CallOptions, listenProblem, type Sightings } from "./run-call.ts";
import { loadSchema } from "./schema.ts";
import { watchingCalls } from "./taking-part.ts";
import type { RaceOfCalls } from "./types.ts";
import { unexploredNotes } from "./unexplored.ts";
import { watchWaiting } from "./waiting.ts";

const connectionsDefault = 10;

/** The source and labels of a published race. */
export type Named = Pick<Race, "source" | "title"> & {
  /** The rule's name. */
  readonly rule: string;
};

export type RacedCalls = {
  readonly race: Race;
  readonly runs: number;
  /** Why calls wait for ever. */
  readonly notes: readonly string[];
  /** What the calls did that the race does not explore in full. */
  readonly unexplored: readonly string[];
  /** Why the race proves nothing: a call sends no statement, or always fails. */
  readonly silence: string | undefined;
  readonly failure: string | undefined;
};

type Given = RaceOfCalls & {
  /** Called with the result so far, when an order fails and the race goes on. */
  readonly onViolation?: (race: Race) => void;
};

type Asked = Given & { readonly named: Named | undefined };

/** Runs some calls in every order of their statements, on the server with its socket in `folder`. */
export async function raceCalls(folder: string, asked: Given, named?: Named): Promise<RacedCalls> {
  const sides = Object.keys(asked.calls).length;
  if (sides < 2) throw new RaceProblem("A race needs at least two calls.");
  const driver = applicationDriver();
  return inDatabase(folder, async (place) => {
    await loadSchema(place, asked.schema, driver);
    const world = await openWorld(place, { sides, logs: asked.logs });
    try {
      return await raceIn(world, { ...asked, named }, driver, true);
    } finally {
      await world.close();
    }
  });
}

/** Races the calls, and once more with their parallel queries reversed if they have any. */
async function raceIn(
  world: World,
  asked: Asked,
  driver: Driver,
  mayBlock: boolean,
): Promise<RacedCalls> {
  const activity = watchActivity();
  const waiting = watchWaiting(activity, mayBlock);
  const sightings: Sightings = {
    parallel: new Set(),
    outside: new Set(),
    leaking: new Set(),
    listening: new Set(),
  };
  const options = { driver, max: asked.max ?? connectionsDefault, activity, waiting, sightings };
  const raceBoth = async () => {
    const isGood = ({ race }: Pick<RacedCalls, "race">) => passes(race, asked.strict);
    const sent = await racePass(world, asked, { ...options, isReversed: false });
    if (sightings.parallel.size === 0 || !isGood(sent)) return sent;
    const reversed = await racePass(world, asked, { ...options, isReversed: true });
    const runs = sent.runs + reversed.runs;
    if (isGood(reversed)) return { ...sent, runs };
    return { ...reversed, runs, notes: [reversedNote, ...reversed.notes] };
  };
  const [raced] = await Promise.allSettled([raceBoth()]);
  activity.stop();
  waiting.clear();
  const [listener] = sightings.listening;
  if (listener !== undefined) throw listenProblem(listener);
  if (waiting.isMistaken()) return raceIn(world, asked, driver, false);
  if (raced.status === "rejected") throw raced.reason;
  return { ...raced.value, unexplored: unexploredNotes(sightings, waiting.blocked) };
}

const reversedNote = "In these interleavings, the parallel queries of a call run in reverse order.";

async function racePass(
  world: World,
  asked: Asked,
  options: CallOptions,
): Promise<Omit<RacedCalls, "unexplored">> {
  const { named, rule, isolation = "read committed", runs: runsMax = runsMaxDefault } = asked;
  const names = Object.keys(asked.calls);
  const calls = Object.entries(asked.calls).map(([name, work]) =>
    applicationCall(name, work, options),
  );
  const before = () => {
    if (options.waiting.isMistaken()) throw new Error("a call that seemed blocked went on");
    options.waiting.clear();
    return asked.before?.();
  };
  const varying: Varying = { columns: new Set(), places: new Set() };
  const serial = { level: isolation, varying, connectionsMax: options.max, before };
  const complaints: string[] = [];
  const notes = new Set<string>();
  const title = named?.rule ?? "the rule";
  const check = rule && ruleCheck(world.observer, { names, rule, title, driver: options.driver });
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
  const explored = await raceLevel(world, calls, {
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
