import type { DatabaseStateOptions, RaceDatabaseState } from "../run/database-state.ts";
import type { RaceCall } from "../run/participant.ts";
import type { ExecutedInterleaving } from "../run/run-interleaving.ts";
import type { ConstantTables } from "./constant-tables.ts";
import type { CallPacing, ProxiedWork } from "./proxied-call.ts";
import type { ProxyState, UnattributedStatementError } from "./proxy-state.ts";

export type BeforeHookContext = {
  readonly dbState: RaceDatabaseState;
  /** The names of the calls that the last interleaving left running. */
  readonly unfinished: readonly string[];
  readonly reset: () => Promise<void>;
};

export type ProxiedOptions = Pick<DatabaseStateOptions, "logs"> & {
  readonly proxiedCalls: readonly ProxiedWork[];
  /** How long the idle application is watched before the race. Late work is awaited twice as long. */
  readonly watchMs: number;
  /** Whether each call has its own memory, so that nothing is lost when a query takes no step. */
  readonly hasSeparateMemory: boolean;
  /** Called before every interleaving. While it runs, the application's statements go straight to the server. */
  readonly before: (context: BeforeHookContext) => unknown;
  /** Whether `before` ends the application's processes, so that their late work has to be awaited first. */
  readonly restarts?: boolean;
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
  readonly constants: ConstantTables;
  /** The statements that the application sent while no call was running. */
  readonly idleStatements: readonly string[];
  /** Whether queries of constant tables take no step. */
  hidesConstants: boolean;
  /** The unattributed statement that was tolerated because it reads only constant tables. */
  toleratedStatement: UnattributedStatementError | undefined;
  /** The unattributed statement, if any, that made every step wait for silence. */
  unattributed: UnattributedStatementError | undefined;
  /** The first (cold) and last (warm) run of the same serial order, or `undefined` before the warm-up. */
  warmUp: readonly [ExecutedInterleaving, ExecutedInterleaving] | undefined;
};

/** Makes the race start over, because the calls do something that the warm-up did not show. */
export class StartOverError extends Error {}
