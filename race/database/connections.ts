import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import type pg from "pg";
import {
  connect,
  type DatabaseAddress,
  type ManagedSession,
  type ObserverClient,
  openSession,
  type RaceSession,
  type SessionInfo,
  sendCommand,
} from "./session.ts";
import { flushStatisticsSql } from "./write-counts.ts";

/** All connections to a race's database. */
export type RaceConnections = {
  /**
   * The connection that resets and inspects the database. This object stays valid when the underlying connection is
   * replaced.
   */
  readonly observer: ObserverClient;
  readonly getObserverInfo: () => SessionInfo;
  /** For each participant: the sessions that are open. */
  readonly sessions: readonly (readonly ManagedSession[])[];
  /** The sessions that have state which only a new connection clears. */
  readonly dirtySessions: Set<RaceSession>;
  /** Opens a session for a participant. The caller must close one that belongs to none. */
  readonly openSession: (participantIndex?: number) => Promise<ManagedSession>;
  /** Clears or closes each session, sets its default isolation level, and flushes all write statistics. */
  readonly clear: (level?: RaceLevel["level"]) => Promise<void>;
  /** Clears the state of one idle session. Returns false if only a new connection would be without it. */
  readonly clearSession: (session: ManagedSession) => Promise<boolean>;
  readonly close: () => Promise<void>;
  /** Connects the observer again, after `close`. */
  readonly reconnect: () => Promise<void>;
};

/** Returns SQL that clears a session's state and flushes its write statistics. */
const getResetSql = (level: RaceLevel["level"]) =>
  `close all; set session authorization default; reset role; reset all; deallocate all; unlisten *;
  discard sequences; discard temp; select pg_advisory_unlock_all();
  set default_transaction_isolation = '${level}'; ${flushStatisticsSql}`;

/** Creates the connections. `observerClient` becomes the observer's first connection. */
export function createConnections(
  address: DatabaseAddress,
  observerClient: pg.Client,
  participantCount: number,
): RaceConnections {
  let client = observerClient;
  let level: RaceLevel["level"] = "read committed";
  const sessions: ManagedSession[][] = Array.from({ length: participantCount }, () => []);
  const dirtySessions = new Set<RaceSession>();
  const closeDirty = async () => {
    const closing = sessions.flat().filter((session) => dirtySessions.has(session));
    for (const participantSessions of sessions)
      participantSessions.splice(
        0,
        participantSessions.length,
        ...participantSessions.filter((session) => !dirtySessions.has(session)),
      );
    await Promise.all(closing.map((session) => session.close()));
    dirtySessions.clear();
  };
  const clear = async (session: ManagedSession) => {
    session.forgetPrepared();
    const [response] = await session.send({ text: getResetSql(level) });
    if ("refused" in response) dirtySessions.add(session);
  };
  return {
    observer: {
      query: (...args: readonly unknown[]) => Reflect.apply(client.query, client, args),
    },
    getObserverInfo: () => ({
      processId: Reflect.get(client, "processID"),
      status: client.getTransactionStatus() ?? "I",
    }),
    sessions,
    dirtySessions,
    openSession: async (participantIndex) => {
      const session = await openSession(address);
      if (participantIndex !== undefined) sessions[participantIndex]?.push(session);
      await sendCommand(session, getResetSql(level));
      return session;
    },
    clear: async (nextLevel = level) => {
      level = nextLevel;
      // A rule may have written through the observer.
      await Promise.all([client.query(flushStatisticsSql), ...sessions.flat().map(clear)]);
      await closeDirty();
    },
    clearSession: async (session) => {
      if (!dirtySessions.has(session)) await clear(session);
      return !dirtySessions.has(session);
    },
    close: async () => {
      for (const session of sessions.flat()) dirtySessions.add(session);
      await Promise.all([client.end(), closeDirty()]);
    },
    reconnect: async () => {
      client = await connect(address);
    },
  };
}
