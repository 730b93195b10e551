import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import type { Hazard } from "../run/hazards.ts";
import type { Delivery, Session } from "../run/session.ts";
import type { Statement } from "../run/side.ts";
import type { Names } from "./units.ts";
import type { Upstream } from "./upstream.ts";
import type { Classify } from "./visibility.ts";

/** The state of one proxied connection. */
export type Channel = {
  /** The call that its port belongs to; `undefined` on the port that all calls share. */
  readonly owner: string | undefined;
  readonly upstream: Upstream;
  readonly session: Session & { readonly timeouts: Set<Hazard> };
  readonly names: Names;
  readonly router: Router;
  transaction: Transaction;
  /** The default isolation level that the proxy has set, or `own` if the client has chosen one. */
  level: RaceLevel["level"] | "own" | undefined;
  /** Whether it has run a visible statement since the last reset, and whether that was in a turn. */
  isUsed: boolean;
  hasTakenTurns: boolean;
  /** The text of the statement that is running without a turn. */
  passing: string | undefined;
  /** Whether its current statement waits for a turn, or is not part of any call. */
  isAside: boolean;
};

/** The transaction block of a connection. */
export type Transaction = Pick<Statement, "begin" | "opening"> & {
  /** Whether the proxy opened it for a pipeline, whose statements commit together at the Sync. */
  readonly isImplicit: boolean;
  /** Whether it has run a visible statement, with or without a turn. */
  readonly isUsed: boolean;
  readonly hasTakenTurns: boolean;
  readonly hasSnapshot: boolean;
};

export const noTransaction: Transaction = {
  begin: undefined,
  opening: undefined,
  isImplicit: false,
  isUsed: false,
  hasTakenTurns: false,
  hasSnapshot: false,
};

/** What a connection needs from the race. */
export type Router = {
  readonly level: () => RaceLevel["level"];
  /** Collects the isolation levels that clients ask for. */
  readonly ownLevels: Set<string>;
  readonly classify: Classify;
  /** Resolves when a visible statement has had its turn. Returns `undefined` if it is to run at once. */
  readonly schedule: (
    channel: Channel,
    statement: Omit<Statement, "settle">,
  ) => Promise<Delivery> | undefined;
  /** Reports why the race cannot be decided. It has no effect while no call is running. */
  readonly refuse: (channel: Channel, reason: string) => void;
  /** Returns whether the database is being reset, so that no new transaction may start. */
  readonly isPaused: () => boolean;
  readonly untilResumed: () => Promise<void>;
  /** Reports that a connection has opened, closed or finished a request. */
  readonly moved: (channel: Channel) => void;
};

/** Returns the state of a new connection, whose process id is not known yet. */
export function channelOf(owner: string | undefined, upstream: Upstream, router: Router): Channel {
  const session: Channel["session"] = {
    process: 0,
    send: ({ text }) => upstream.run(text),
    state: upstream.state,
    onWait: () => undefined,
    timeouts: new Set(),
  };
  const names = { statements: new Map(), portals: new Map() };
  const use = { isUsed: false, hasTakenTurns: false, passing: undefined, isAside: false };
  return {
    owner,
    upstream,
    session,
    names,
    router,
    transaction: noTransaction,
    level: undefined,
    ...use,
  };
}
