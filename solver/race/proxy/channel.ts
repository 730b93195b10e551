import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import type { Hazard } from "../run/hazards.ts";
import type { ScheduledStatement } from "../run/participant.ts";
import type { DriverResult, RaceSession } from "../run/session.ts";
import type { PreparedObjects } from "./units.ts";
import type { UpstreamConnection } from "./upstream.ts";
import type { VisibilityClassifier } from "./visibility.ts";

/** The state of one proxied connection. */
export type ProxyChannel = {
  /** The call that its port belongs to; `undefined` on the port that all calls share. */
  readonly owner: string | undefined;
  readonly upstream: UpstreamConnection;
  readonly session: RaceSession & { readonly timeouts: Set<Hazard> };
  readonly prepared: PreparedObjects;
  readonly router: ChannelRouter;
  transaction: TransactionState;
  /** The default isolation level that the proxy has set, or `own` if the client has chosen its own. */
  level: RaceLevel["level"] | "own" | undefined;
  /**
   * Whether the connection has run a visible statement (one that other calls can notice) since the last reset, and
   * whether it did so in a scheduled step.
   */
  isUsed: boolean;
  hasTakenSteps: boolean;
  /** The text of the statement that is running without a step. */
  unscheduledText: string | undefined;
  /** Whether the connection's current statement is waiting to be scheduled, or is not part of any call. */
  isAside: boolean;
};

/** The transaction block of a connection. */
export type TransactionState = Pick<ScheduledStatement, "begin" | "opening"> & {
  /** Whether the proxy opened it for a pipeline, whose statements commit together at the Sync. */
  readonly isImplicit: boolean;
  /** Whether it has run a visible statement, with or without a step. */
  readonly isUsed: boolean;
  readonly hasTakenSteps: boolean;
  readonly hasSnapshot: boolean;
};

export const noTransaction: TransactionState = {
  begin: undefined,
  opening: undefined,
  isImplicit: false,
  isUsed: false,
  hasTakenSteps: false,
  hasSnapshot: false,
};

/** What a connection needs from the race. */
export type ChannelRouter = {
  readonly level: () => RaceLevel["level"];
  /** Collects the isolation levels that clients set for themselves. */
  readonly clientLevels: Set<string>;
  readonly classify: VisibilityClassifier;
  /** Resolves when a visible statement has been run as a step. Returns `undefined` if it should run at once. */
  readonly schedule: (
    channel: ProxyChannel,
    statement: Omit<ScheduledStatement, "settle">,
  ) => Promise<DriverResult> | undefined;
  /** Reports why the race cannot be decided. It has no effect while no call is running. */
  readonly reportUndecided: (channel: ProxyChannel, reason: string) => void;
  /** Returns whether the database is being reset, so that no new transaction may start. */
  readonly isPaused: () => boolean;
  readonly untilResumed: () => Promise<void>;
  /** Reports that a connection has opened, closed or finished a request. */
  readonly onActivity: (channel: ProxyChannel) => void;
};

/** Returns the state of a new connection, whose process id is not known yet. */
export function createChannel(
  owner: string | undefined,
  upstream: UpstreamConnection,
  router: ChannelRouter,
): ProxyChannel {
  const session: ProxyChannel["session"] = {
    process: 0,
    send: ({ text }) => upstream.run(text),
    state: upstream.state,
    onWait: () => undefined,
    timeouts: new Set(),
  };
  const prepared = { statements: new Map(), portals: new Map() };
  const usage = { isUsed: false, hasTakenSteps: false, unscheduledText: undefined, isAside: false };
  return {
    owner,
    upstream,
    session,
    prepared,
    router,
    transaction: noTransaction,
    level: undefined,
    ...usage,
  };
}
