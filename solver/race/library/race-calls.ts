import { RaceProblem } from "../problem.ts";
import { raceLevel } from "../race-level.ts";
import { passes } from "../result/errors.ts";
import { inDatabase } from "../run/database.ts";
import { openWorld, type World } from "../run/world.ts";
import { watchActivity } from "./activity.ts";
import { applicationDriver, type Driver } from "./application-driver.ts";
import {
  type Asked,
  connectionsDefault,
  type Given,
  type Named,
  type RacedCalls,
  type Racer,
  racePass,
} from "./race-pass.ts";
import { raceProxiedCalls } from "./race-proxied-calls.ts";
import { applicationCall, type CallOptions, listenProblem, type Sightings } from "./run-call.ts";
import { loadSchema } from "./schema.ts";
import { unexploredNotes } from "./unexplored.ts";
import { watchWaiting } from "./waiting.ts";

/** Runs some calls in every order of their statements, on the server with its socket in `folder`. */
export async function raceCalls(folder: string, asked: Given, named?: Named): Promise<RacedCalls> {
  const sides = Object.keys(asked.calls).length;
  if (sides < 2) throw new RaceProblem("A race needs at least two calls.");
  const driver = applicationDriver();
  if (asked.database !== undefined)
    return raceProxiedCalls(asked.database, { ...asked, named }, driver);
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
  const pass = (isReversed: boolean) =>
    racePass(world, asked, poolRacer(world, asked, { ...options, isReversed }));
  const raceBoth = async () => {
    const isGood = ({ race }: Pick<RacedCalls, "race">) => passes(race, asked.strict);
    const sent = await pass(false);
    if (sightings.parallel.size === 0 || !isGood(sent)) return sent;
    const reversed = await pass(true);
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

function poolRacer(world: World, asked: Asked, options: CallOptions): Racer {
  const { waiting, driver, max } = options;
  const calls = Object.entries(asked.calls).map(([name, work]) =>
    applicationCall(name, work, options),
  );
  const before = () => {
    if (waiting.isMistaken()) throw new Error("a call that seemed blocked went on");
    waiting.clear();
    return asked.before?.();
  };
  const explore: Racer["explore"] = (level) => raceLevel(world, calls, level);
  return { calls, before, explore, driver, connectionsMax: max };
}
