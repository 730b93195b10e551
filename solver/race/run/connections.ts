import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import type pg from "pg";
import {
  command,
  connect,
  type DatabaseAddress,
  type Observer,
  type OwnSession,
  openSession,
  type Session,
} from "./session.ts";
import { publishCounts } from "./writes.ts";

/** All connections to a race's database. */
export type Connections = {
  /** Stays valid when its connection is replaced. */
  readonly observer: Observer;
  /** By side: the sessions that are open. */
  readonly sessions: readonly (readonly OwnSession[])[];
  /** The sessions that have state which only a new connection clears. */
  readonly spent: Set<Session>;
  readonly openSession: (side: number) => Promise<OwnSession>;
  /** Clears or closes each session, sets its default isolation level, and publishes all counts. */
  readonly clear: (level?: RaceLevel["level"]) => Promise<void>;
  readonly close: () => Promise<void>;
  /** Connects the observer again, after `close`. */
  readonly reconnect: () => Promise<void>;
};

/** Returns SQL that clears a session's state, and publishes its counts. */
const forget = (level: RaceLevel["level"]) =>
  `close all; set session authorization default; reset role; reset all; deallocate all; unlisten *;
  discard sequences; discard temp; select pg_advisory_unlock_all();
  set default_transaction_isolation = '${level}'; ${publishCounts}`;

/** Takes over `first` as the observer's connection. */
export function connectionsTo(
  place: DatabaseAddress,
  first: pg.Client,
  sides: number,
): Connections {
  let client = first;
  let level: RaceLevel["level"] = "read committed";
  const sessions: OwnSession[][] = Array.from({ length: sides }, () => []);
  const spent = new Set<Session>();
  const closeSpent = async () => {
    const closing = sessions.flat().filter((it) => spent.has(it));
    for (const own of sessions) own.splice(0, own.length, ...own.filter((it) => !spent.has(it)));
    await Promise.all(closing.map((session) => session.close()));
    spent.clear();
  };
  const clear = async (session: OwnSession) => {
    session.forgetPrepared();
    const [answer] = await session.send({ text: forget(level) });
    if ("refused" in answer) spent.add(session);
  };
  return {
    observer: {
      query: (...given: readonly unknown[]) => Reflect.apply(client.query, client, given),
    },
    sessions,
    spent,
    openSession: async (side) => {
      const session = await openSession(place);
      sessions[side]?.push(session);
      await command(session, forget(level));
      return session;
    },
    clear: async (next = level) => {
      level = next;
      // A rule may have written through the observer.
      await Promise.all([client.query(publishCounts), ...sessions.flat().map(clear)]);
      await closeSpent();
    },
    close: async () => {
      for (const session of sessions.flat()) spent.add(session);
      await Promise.all([client.end(), closeSpent()]);
    },
    reconnect: async () => {
      client = await connect(place);
    },
  };
}
