import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import type pg from "pg";
import { type Connections, connectionsTo } from "./connections.ts";
import { hazardsIn } from "./hazards.ts";
import type { Lock } from "./locks.ts";
import { readRemainingRows, readRows, refuseNewRows, type Tables } from "./read-tables.ts";
import { prepareRestore, type Restorer } from "./restore.ts";
import { readSchema, type Schema } from "./schema.ts";
import { connect, type DatabaseAddress, type Observer } from "./session.ts";
import { publishCounts } from "./writes.ts";

export type { Tables };

/** A database with the setup in it, and the connections of each side. */
export type World = Pick<Connections, "observer" | "sessions" | "spent" | "openSession" | "close"> &
  Pick<Restorer, "hasTemplate" | "saveTemplate" | "isCodeChanged" | "everWritten"> & {
    readonly schema: Schema;
    /** The tables after the setup. */
    readonly initial: Tables;
    /** Restores the state after the setup, gives each side a session, and sets the default isolation level. */
    readonly reset: (level: RaceLevel["level"]) => Promise<void>;
    /**
     * Reads the committed tables. Takes a table that is locked against readers from `before`. Without
     * arguments, it reads the tables at the end of an order.
     */
    readonly readTables: (before?: Tables, locks?: readonly Lock[]) => Promise<Tables>;
    /** Whether sessions must publish their counts after each transaction. */
    readonly needsCounts: boolean;
    /** Whether an application keeps its own connections, so that the database cannot be replaced. */
    readonly hasGuests: boolean;
    readonly marks: Marks;
  };

type Marks = {
  /** Whether a transaction of this order may have committed without publishing its counts. */
  hasUncounted: boolean;
  /** Whether a query of the observer, such as a rule, may have read transaction ids. */
  areIdsObserved: boolean;
};

export type WorldOptions = {
  readonly sides: number;
  /** The tables whose row order does not matter. */
  readonly logs?: readonly string[] | undefined;
  /** The server processes of an application's own connections. They must have published their counts. */
  readonly guests?: readonly number[] | undefined;
};

/** Up to this number of tables, reading all of them is faster than asking which were written. */
const fewTables = 8;

/** Takes the current contents of a database as the state from which every order starts. */
export async function openWorld(
  place: DatabaseAddress,
  { sides, logs = [], guests }: WorldOptions,
): Promise<World> {
  const client = await connect(place);
  const schema = await readSchema(client, logs);
  const { tables, relations, code } = schema;
  const connections = connectionsTo(place, client, sides);
  const { observer, sessions, openSession } = connections;
  const restorer = await prepareRestore(place, connections, schema, guests);
  const found = await readRows(observer, tables);
  const initial = tables.map((table) => found.get(table) ?? []);
  const hasViews = [...relations.values()].some(({ kind }) => kind === "m");
  const hasGuests = guests !== undefined;
  if (!hasGuests && (hasViews || code.anywhere.has("catalog"))) await restorer.saveTemplate();
  const areIdsObserved = [...code.onRead.values()].some((hazards) => hazards.has("ids"));
  const marks: Marks = { hasUncounted: false, areIdsObserved };
  return {
    ...connections,
    ...restorer,
    observer: watchingIds(observer, schema, marks),
    schema,
    initial,
    marks,
    hasGuests,
    needsCounts: tables.length > fewTables || schema.logs.size > 0,
    reset: async (level) => {
      // With guests, the race's own sessions take only explicit steps, which leave nothing to clear.
      await (hasGuests ? observer.query(publishCounts) : connections.clear(level));
      await restorer.restore();
      marks.hasUncounted = false;
      await Promise.all(sessions.flatMap((own, side) => (own.length > 0 ? [] : openSession(side))));
    },
    readTables: async (before, locks = []) => {
      const isCounted = tables.length > fewTables && !marks.hasUncounted;
      const written = isCounted ? await restorer.written() : undefined;
      const isAny = written === undefined || [...written].some((oid) => !relations.has(oid));
      const locked = excludedBy(locks, schema);
      const wanted = tables.filter(({ oid }) => !locked.has(oid) && (isAny || written.has(oid)));
      const mayBeAltered = isAny && restorer.hasTemplate();
      if (mayBeAltered && before === undefined) await refuseNewRows(observer, schema);
      const rows = await (mayBeAltered ? readRemainingRows : readRows)(observer, wanted);
      return tables.map((table, at) => rows.get(table) ?? (before ?? initial)[at] ?? []);
    },
  };
}

/** Returns the oids of the tables that a reader would have to wait for. */
function excludedBy(locks: readonly Lock[], { relations }: Schema): ReadonlySet<number> {
  const exclusive = locks.filter(({ mode }) => mode === "AccessExclusiveLock");
  return new Set(exclusive.flatMap(({ relation }) => relations.get(relation ?? 0)?.owner ?? []));
}

/** Returns an observer that records whether one of its queries reads transaction ids. */
function watchingIds(observer: Observer, { code }: Schema, marks: Marks): Observer {
  const query = (...given: readonly [string | pg.QueryConfig, ...unknown[]]) => {
    const text = typeof given[0] === "string" ? given[0] : given[0].text;
    marks.areIdsObserved ||= hazardsIn(text, code.functions).has("ids");
    return Reflect.apply(observer.query, observer, given);
  };
  return { query: query as Observer["query"] };
}
