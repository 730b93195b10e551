import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import type pg from "pg";
import type { Lock } from "./locks.ts";
import { makeSchema, refuseChangedSchema, type Schema } from "./schema.ts";
import { asText, connect, type DatabaseAddress, openSession, type Session } from "./session.ts";

/** The rows of each table in the server's texts, in the order of the schema's tables. */
export type Tables = readonly (readonly (readonly (string | null)[])[])[];

/** A database with the setup in it, and the connections of each side. */
export type World = {
  readonly schema: Schema;
  /** The connection that resets and inspects the database, and takes no turns. */
  readonly observer: pg.Client;
  /** The tables after the setup. */
  readonly initial: Tables;
  /** By side: the sessions opened so far, at least one. */
  readonly sessions: readonly (readonly Session[])[];
  readonly openSession: (side: number) => Promise<Session>;
  /** Restores the state after the setup, and sets the default isolation level. */
  readonly reset: (level: RaceLevel["level"]) => Promise<void>;
  /** Reads the committed tables. Takes a table that is locked against readers from `before`. */
  readonly readTables: (before?: Tables, locks?: readonly Lock[]) => Promise<Tables>;
  readonly close: () => Promise<void>;
};

/** Returns SQL that clears a session's state, except for the driver's prepared statements. */
const forget = (level: RaceLevel["level"]) =>
  `close all; set session authorization default; reset role; reset all; discard sequences; discard temp;
  select pg_advisory_unlock_all(); set default_transaction_isolation = '${level}'`;

/** Runs the setup and opens a connection for each side. Throws the server's error where the setup fails. */
export async function openWorld(
  place: DatabaseAddress,
  { setup, sides }: { readonly setup: string; readonly sides: number },
): Promise<World> {
  const observer = await connect(place);
  const schema = await makeSchema(observer, setup);
  const sessions: Session[][] = await Promise.all(
    Array.from({ length: sides }, async () => [await openSession(place)]),
  );
  const readTables: World["readTables"] = async (before, locks = []) => {
    const { tables } = schema;
    const isKept = (oid: number) =>
      locks.some(({ relation, mode }) => relation === oid && mode === "AccessExclusiveLock");
    const open = tables.filter(({ oid }) => before === undefined || !isKept(oid));
    if (open.length === 0) return before ?? [];
    const text = open.map(({ read }) => read).join(";");
    const answers: unknown = await observer.query({ text, rowMode: "array", types: asText });
    const found = Array.isArray(answers) ? answers : [answers];
    return tables.map((table, at) => {
      const place = open.indexOf(table);
      return place < 0 ? (before?.[at] ?? []) : found[place].rows;
    });
  };
  let resets = 0;
  let now: RaceLevel["level"] = "read committed";
  return {
    schema,
    observer,
    sessions,
    openSession: async (side) => {
      const session = await openSession(place);
      await session.send({ text: forget(now) });
      sessions[side]?.push(session);
      return session;
    },
    reset: async (level) => {
      // Check after the first order only, assuming that the others change the schema alike.
      if (resets === 1) await refuseChangedSchema(observer, schema);
      resets += 1;
      now = level;
      await Promise.all([
        observer.query(schema.reset),
        ...sessions.flat().map((session) => session.send({ text: forget(level) })),
      ]);
    },
    initial: await readTables(),
    readTables,
    close: async () => {
      await Promise.all([observer.end(), ...sessions.flat().map((session) => session.close())]);
    },
  };
}
