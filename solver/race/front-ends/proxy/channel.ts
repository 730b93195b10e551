import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import type { DriverResult, RaceSession } from "../../database/session.ts";
import type { ScheduledStatement } from "../../scheduler/participant.ts";
import type { Hazard } from "../../sql/hazards.ts";
import type { VisibilityClassifier } from "../../sql/visibility.ts";
import type { PreparedObjects } from "./message-units.ts";
import type { UpstreamConnection } from "./upstream.ts";

/** The state of one proxied connection. */
export type ProxyChannel = {
  /** The name of the call that owns this connection's port, or `undefined` on the port that all calls share. */
  readonly owner: string | undefined;
  readonly upstream: UpstreamConnection;
  readonly session: RaceSession & { readonly timeouts: Set<Hazard> };
  readonly prepared: PreparedObjects;
  readonly router: ChannelRouter;
  transaction: TransactionState;
  /** The default isolation level that the proxy has set, or `client-defined` if the client has chosen one itself. */
  level: RaceLevel["level"] | "client-defined" | undefined;
  /** Whether the connection has run a visible statement (one that other calls can notice) since the last reset. */
  isUsed: boolean;
  // Whether it has run such a statement as a scheduled step since the last reset.
  hasTakenSteps: boolean;
  /** The text of the statement that is currently running without being scheduled, if any. */
  unscheduledText: string | undefined;
  /**
   * True from the moment the current statement is passed to `router.schedule` until it has been answered. That
   * includes a statement that is let through immediately because it belongs to no call.
   */
  isHandedToScheduler: boolean;
};

/** The transaction block of a connection. */
export type TransactionState = Pick<ScheduledStatement, "begin" | "openingSql"> & {
  /** Whether the proxy opened it for a pipeline, whose statements commit together at the Sync. */
  readonly isImplicit: boolean;
  /** Whether the transaction has run a visible statement, whether or not that statement was scheduled. */
  readonly isUsed: boolean;
  readonly hasTakenSteps: boolean;
  readonly hasSnapshot: boolean;
};

export const noTransaction: TransactionState = {
  begin: undefined,
  openingSql: undefined,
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
  /**
   * Schedules a visible statement as a step, and resolves with its result. Returns `undefined` if the caller should
   * run the statement immediately instead.
   */
  readonly schedule: (
    channel: ProxyChannel,
    statement: Omit<ScheduledStatement, "settle">,
  ) => Promise<DriverResult> | undefined;
  /** Reports why the race cannot be decided. It has no effect while no call is running. */
  readonly reportUndecided: (channel: ProxyChannel, reason: string) => void;
  /** Returns whether the database is being reset, so that no new transaction may start. */
  readonly isPaused: () => boolean;
  readonly waitUntilResumed: () => Promise<void>;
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
  const usage = {
    isUsed: false,
    hasTakenSteps: false,
    unscheduledText: undefined,
    isHandedToScheduler: false,
  };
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
