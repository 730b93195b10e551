import type pg from "pg";
import { watchMs } from "../limits.ts";
import { Undecided } from "../problem.ts";
import { outsideCalls } from "../proxy/between-orders.ts";
import { isReading } from "../proxy/pollers.ts";
import type { Work } from "../proxy/proxied-call.ts";
import { raceThroughProxy } from "../proxy/proxied-race.ts";
import type { Between } from "../proxy/racing.ts";
import { fail, Stray, type Switchboard } from "../proxy/switchboard.ts";
import { hazardsIn } from "../run/hazards.ts";
import type { RanOrder } from "../run/run-order.ts";
import { kindOf } from "../run/sql-text.ts";
import type { World } from "../run/world.ts";
import type { Driver } from "./application-driver.ts";
import { currentCall } from "./current-call.ts";
import { inRaceDatabase } from "./race-database.ts";
import { type Asked, connectionsDefault, type RacedCalls, racePass } from "./race-pass.ts";
import { loadSchema } from "./schema.ts";
import type { RaceDatabase } from "./types.ts";

const outsideNote = "State outside the database is not explored unless its fake awaits step().";

/** Races calls whose clients connect to a race database by its connection string. */
export function raceProxiedCalls(
  database: RaceDatabase,
  asked: Asked,
  driver: Driver,
): Promise<RacedCalls> {
  return inRaceDatabase(database, async ({ board, urlFor }) => {
    const { rule, logs, max = connectionsDefault } = asked;
    await loadSchema(board.place, asked.schema, driver);
    const pools: pg.Pool[] = [];
    const works: Work[] = [];
    for (const [name, call] of Object.entries(asked.calls)) {
      const pool = new driver.Pool({ connectionString: await urlFor(name), ssl: false, max });
      pools.push(pool.on("error", () => undefined));
      const start: Work["start"] = async ({ step }) => currentCall.run({ step }, () => call(pool));
      works.push({ name, start, isComputing: () => false, disconnects: false });
    }
    const options = {
      works,
      logs,
      watchMs: watchMs.library,
      areSeparate: false,
      before: ({ unfinished: [unfinished], world }: Between) => {
        if (unfinished === undefined) return readingOnly(board, world, () => asked.before?.());
        throw new Undecided(`${unfinished} did not finish after its interleaving had ended`);
      },
      silent: (who: number, { ended }: RanOrder) => silence(works[who]?.name, ended[who]),
      resetHint: "Reset it in the option before.",
    };
    try {
      return await raceThroughProxy(board, options, async ({ world, ...racer }) => {
        const unraced: typeof rule =
          rule && ((...given) => readingOnly(board, world, () => rule(...given)));
        const raced = await racePass(
          world,
          { ...asked, ...(unraced && { rule: unraced }) },
          { ...racer, driver },
        );
        return { ...raced, unexplored: [outsideNote] };
      });
    } finally {
      // `end` waits for the clients that a call has not released.
      for (const pool of pools) if (!pool.ending) void pool.end();
    }
  });
}

/** Lets a test's hook read through the application's client. A write may be a call's late work. */
function readingOnly(
  board: Switchboard,
  { schema, marks }: World,
  hook: () => unknown,
): Promise<unknown> {
  return outsideCalls(board, hook, (text) => {
    marks.areIdsObserved ||= hazardsIn(text, schema.code.functions).has("ids");
    if (!isReading(text, schema) && kindOf(text) !== "end")
      fail(board, new Stray("the application", text));
  });
}

function silence(name: string | undefined, end: RanOrder["ended"][number]): string {
  const thrown = end?.ok === false ? ` It threw: ${end.thrown}` : "";
  return `"${name}" sent no statement to the race's database, so nothing was tested. Check that its client uses the connection string from raceDatabase(), and that it returns its promise.${thrown}`;
}
