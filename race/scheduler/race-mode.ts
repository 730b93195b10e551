import type { IgnoredOrder } from "../common/ignored-orders.ts";
import type { ScheduledStatement } from "./participant.ts";
import type { Schedule } from "./schedule.ts";

/** How a race differs from an ordinary one. */
export type RaceMode = {
  /** Runs only one interleaving, without time limits. */
  readonly replay?: ReplayRequest | undefined;
  readonly interceptor?: StatementInterceptor | undefined;
  /** Explores only the interleavings with at most this many preemptions. */
  readonly preemptionsMax?: number | undefined;
  readonly ignoredOrders?: readonly IgnoredOrder[] | undefined;
};

export type ReplayRequest = {
  readonly schedule: Schedule;
  /** Receives the application's output, and the lines that say which run it belongs to. */
  readonly print?: ((text: string) => void) | undefined;
};

/** Changes and inspects the calls' statements on their way to the server, to try a fix. */
export type StatementInterceptor = {
  /** Returns the statement to schedule in place of the one that a call has sent. */
  readonly rewrite: (statement: ScheduledStatement) => ScheduledStatement;
  /** Called in the statement's step, while its session is in the state in which the call left it. */
  readonly beforeSend: (statement: ScheduledStatement) => Promise<void>;
  readonly wrapping?: CallWrapping;
};

/** Asks for each call to run in one transaction. */
export type CallWrapping = {
  /** The statement that opens the transaction. */
  readonly begin: string;
  /** Records why a call cannot run in one transaction, and returns the error with which to end the race. */
  readonly refuse: (reason: string) => Error;
};
