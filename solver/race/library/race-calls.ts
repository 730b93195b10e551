import { stripVTControlCharacters } from "node:util";
import type { Race } from "@receipts/formats/solver/race.ts";
import pg from "pg";
import type { Varying } from "../explore/varying.ts";
import { runsMaxDefault } from "../limits.ts";
import { RaceProblem } from "../problem.ts";
import { type Judge, raceLevel } from "../race-level.ts";
import { withChangedTables } from "../result/changed-tables.ts";
import { writeRace } from "../result/write-race.ts";
import {
  type DatabaseAddress,
  inDatabase,
  isFromServer,
  lineOf,
  type ServerError,
} from "../run/session.ts";
import type { Call, Connection } from "../run/side.ts";
import { openWorld, type World } from "../run/world.ts";
import { serialJudge, serialRule } from "../serial.ts";
import { applicationTypes } from "./application-types.ts";
import { RacePool } from "./pool.ts";
import { watchingCalls } from "./taking-part.ts";
import type { RaceOfCalls } from "./types.ts";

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
  /** Why the race proves nothing: a call sends no statement, or always fails. */
  readonly silence: string | undefined;
  readonly failure: string | undefined;
};

/** Runs some calls in every order of their statements, on the server with its socket in `folder`. */
export async function raceCalls(
  folder: string,
  asked: RaceOfCalls,
  named?: Named,
): Promise<RacedCalls> {
  const names = Object.keys(asked.calls);
  if (names.length < 2) throw new RaceProblem("A race needs at least two calls.");
  return inDatabase(folder, (place) => raceIn(place, { names, named, ...asked }));
}

async function raceIn(
  place: DatabaseAddress,
  {
    names,
    named,
    schema,
    calls,
    rule,
    isolation = "read committed",
    before,
    max = connectionsDefault,
    runs: runsMax = runsMaxDefault,
  }: RaceOfCalls & { readonly names: readonly string[]; readonly named: Named | undefined },
): Promise<RacedCalls> {
  if (typeof schema === "function") await withPool(place, schema);
  const setup = typeof schema === "string" ? schema : "";
  const world = await openWorld(place, { setup, sides: names.length }).catch((error: unknown) => {
    throw isFromServer(error) ? new RaceProblem(schemaFault(setup, error)) : error;
  });
  try {
    const varying: Varying = { columns: new Set(), places: new Set() };
    const complaints: string[] = [];
    const notes = new Set<string>();
    const gated = callsOf(calls, max);
    const asked = { level: isolation, varying, connectionsMax: max };
    const judge =
      rule === undefined
        ? serialJudge(world, gated, asked)
        : judgeOf(world, { names, rule, complaints, title: named?.rule ?? "the rule" });
    const watching = watchingCalls(names);
    const explored = await raceLevel(world, gated, {
      ...asked,
      judge: watching.watched(judge),
      isEach: false,
      runsMax,
      before,
      onStuck: (why) => {
        for (const each of why) notes.add(each);
      },
    });
    if (named !== undefined && complaints.length === 0) complaints.push(named.rule);
    const rules = rule === undefined ? [serialRule] : complaints;
    const head = {
      source: named?.source ?? { path: names.join(", "), sha256: "0".repeat(64) },
      title: named?.title ?? "",
      transactions: [...names],
      rules: rules.map((name) => ({ name, sql: null })),
    };
    const race = writeRace(world, head, [{ level: isolation, ...explored }], varying);
    return {
      race: named === undefined ? race : withChangedTables(race),
      runs: explored.runs,
      notes: [...notes],
      silence: watching.silence(),
      failure: watching.failure(),
    };
  } finally {
    await world.close();
  }
}

function schemaFault(schema: string, { message, position }: ServerError): string {
  if (position === undefined) return `Schema setup failed: ${message}`;
  const line = lineOf(schema, position);
  return `Schema setup failed on line ${line}, "${schema.split("\n")[line - 1]?.trim()}": ${message}`;
}

/** Runs the setup on an ordinary pool, outside the race. */
async function withPool(
  { host, database }: DatabaseAddress,
  work: (pool: pg.Pool) => unknown,
): Promise<void> {
  const pool = new pg.Pool({ host, database, user: "postgres", types: applicationTypes() });
  try {
    await work(pool);
  } finally {
    await pool.end();
  }
}

function callsOf(calls: RaceOfCalls["calls"], max: number): readonly Call[] {
  return Object.entries(calls).map(([name, call]) => ({
    name,
    run: async (connect) => call(poolOf(connect, max)),
  }));
}

/** Returns a `RacePool` typed as `pg.Pool`; it has the members that applications use. */
function poolOf(connect: () => Promise<Connection>, max: number): pg.Pool {
  return new RacePool(connect, max) as unknown as pg.Pool;
}

/** Returns a judge that counts each distinct failure message as a separate rule. */
function judgeOf(
  { observer }: World,
  {
    names,
    rule,
    complaints,
    title,
  }: {
    readonly names: readonly string[];
    readonly rule: NonNullable<RaceOfCalls["rule"]>;
    readonly complaints: string[];
    /** The failure message for a rule that returns false. */
    readonly title: string;
  },
): Judge {
  const connection: Connection = {
    query: (query) => observer.query(query),
    isInTransaction: () => false,
    number: 0,
    onNotice: () => undefined,
    release: () => undefined,
  };
  const db = poolOf(async () => connection, 1);
  return async ({ ended }) => {
    const told = names.map((name, at) => {
      const end = ended[at];
      return [name, end?.ok === true ? end.returned : undefined] as const;
    });
    const complaint = await complaintOf(() => rule(db, Object.fromEntries(told)), title);
    if (complaint === undefined) return [];
    if (!complaints.includes(complaint)) complaints.push(complaint);
    return [complaints.indexOf(complaint)];
  };
}

async function complaintOf(judge: () => unknown, title: string): Promise<string | undefined> {
  try {
    return (await judge()) === false ? title : undefined;
  } catch (error) {
    // A mistake in the rule's own SQL breaks no rule.
    if (isFromServer(error)) throw error;
    return stripVTControlCharacters(error instanceof Error ? error.message : String(error));
  }
}
