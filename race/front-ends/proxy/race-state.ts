import type { FailedAssumptions } from "../../common/assumptions.ts";
import type { DatabaseStateOptions, RaceDatabaseState } from "../../scheduler/database-state.ts";
import type { RaceCall } from "../../scheduler/participant.ts";
import type { ExecutedInterleaving } from "../../scheduler/run-interleaving.ts";
import type { ConstantTables } from "./constant-tables.ts";
import type { CallPacing, ProxiedWork } from "./proxied-call.ts";
import type { ProxyState, UnattributedStatementError } from "./proxy-state.ts";

type BeforeHookContext = {
  readonly dbState: RaceDatabaseState;
  /** The names of the calls that the last interleaving left running. */
  readonly unfinished: readonly string[];
  readonly reset: () => Promise<void>;
};

/** What several races on the same processes know about their work outside calls. It replaces a race's fixed pauses. */
export type SharedWatch = {
  readonly idleStatements: readonly string[];
  readonly record: (executed: ExecutedInterleaving) => void;
  /** Waits until any work that follows the responses of the recorded runs has had time to appear. */
  readonly finish: () => Promise<void>;
};

export type ProxiedOptions = Pick<DatabaseStateOptions, "logs" | "stepsMax" | "mode"> & {
  readonly proxiedCalls: readonly ProxiedWork[];
  /**
   * How long to watch the idle application before the race, in milliseconds. The wait for statements that follow a
   * call's response is twice as long.
   */
  readonly watchMs: number;
  readonly sharedWatch?: SharedWatch | undefined;
  /** Whether the calls share no memory, so that no race is missed when a query is not scheduled. */
  readonly hasSeparateMemory: boolean;
  /** Called before every interleaving. While it runs, the application's statements go straight to the server. */
  readonly before: (context: BeforeHookContext) => unknown;
  /**
   * Whether `before` terminates the application's processes. If so, statements that they send after responding must be
   * awaited first.
   */
  readonly restartsApplication?: boolean;
  /** Returns the error for a call that sent no statement. */
  readonly formatSilentCallError: (
    participantIndex: number,
    executed: ExecutedInterleaving,
  ) => string;
  /** Tells the user how to reset state outside the database. */
  readonly resetHint: string;
};

/** The state of a race through the proxy. It is kept when the race starts over. */
export type ProxyRaceState = {
  readonly proxy: ProxyState;
  readonly dbState: RaceDatabaseState;
  readonly options: ProxiedOptions;
  readonly calls: readonly RaceCall[];
  /** To be called before every interleaving. */
  readonly before: () => Promise<void>;
  readonly pacing: CallPacing;
  readonly constantTables: ConstantTables;
  /** The statements that the application sent while no call was running. */
  readonly idleStatements: readonly string[];
  /** Once `queriesRecur` has failed, queries of constant tables (those that no interleaving writes) take no step. */
  readonly failed: FailedAssumptions;
  /** A statement that could not be attributed to a call, but was tolerated because it reads only constant tables. */
  toleratedStatement?: UnattributedStatementError | undefined;
  /**
   * A statement that could not be attributed to a call. Once there is one, every step waits for the proxy's traffic to
   * stop.
   */
  unattributedStatement?: UnattributedStatementError | undefined;
  /**
   * The first (cold) and last (warm) warm-up run, which run the calls serially in the same order. It is `undefined`
   * before the warm-up.
   */
  warmUpRuns?: readonly [ExecutedInterleaving, ExecutedInterleaving] | undefined;
};
