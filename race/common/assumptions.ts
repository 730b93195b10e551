// A race starts with optimistic assumptions, which keep it small, and checks them on every run. When one fails, the
// work that relied on it starts again without it.

/** The assumptions, each with the work that relies on it. A pass is one exploration of the interleavings. */
const scopes = {
  /** The calls have no loops but the known ones. Its subject is their number, which is at most `loopsMax`. */
  loopsKnown: "pass",
  /** No code reads transaction ids or snapshots. */
  idsUnread: "pass",
  /** No code reads the start time of a transaction. */
  startsUnread: "pass",
  /** The calls write a log table, which is its subject, only by inserting rows. */
  logOnlyAppended: "pass",
  /** Conflicts by table cover the race in `tableRunsMax` runs. Its subject is the number of known loops. */
  tablesSuffice: "pass",
  /** Every run can be analyzed by rows. */
  rowsAnalyzable: "pass",
  /** No code depends on the physical order of the rows in a table, which is its subject. */
  rowOrderUnread: "pass",
  /** A step compares a column, which is its subject, with the same constants in every run. */
  constantsStable: "pass",
  /** Steps that access different rows are independent. */
  rowsIndependent: "pass",
  /** Steps that access different tables are independent. Without this assumption, no interleaving is skipped. */
  tablesIndependent: "pass",
  /** The application sends its queries of constant tables at the same points in every run. */
  queriesRecur: "race",
  /** The tables whose queries take no step are never written. Its subject is the number of those that are left. */
  tablesConstant: "race",
  /** A table that a refill does not restore exactly, which is its subject, is never written. */
  tableUnwritten: "race",
  /** A call sends nothing more until its statement is answered. Its subject is whether `queriesRecur` has failed. */
  callsWait: "race",
  /** Each call has its own database client. */
  clientsSeparate: "race",
  /** A command, which is its subject, sends no request to the application. */
  serverUnused: "race",
  /** A call that is idle for `blockedMsMin` is waiting for another call. */
  idleCallsBlocked: "pool",
} as const;

export type Assumption = keyof typeof scopes;

/** The record of the assumptions that have failed. One that is made about many subjects has an entry for each. */
export type FailedAssumptions = Set<Assumption | `${Assumption} ${string}`>;

type FailureDetails = {
  readonly subject?: string | number | boolean;
  /** What contradicted a prediction, written for the user. */
  readonly evidence?: string;
};

/** Thrown when a run contradicts an assumption. */
export class AssumptionError extends Error {
  readonly assumption: Assumption;
  readonly entry: Assumption | `${Assumption} ${string}`;
  readonly evidence: string | undefined;

  constructor(assumption: Assumption, { subject, evidence }: FailureDetails = {}) {
    const entry = subject === undefined ? assumption : (`${assumption} ${subject}` as const);
    super(`the assumption ${entry} has failed${evidence === undefined ? "" : `: ${evidence}`}`);
    this.assumption = assumption;
    this.entry = entry;
    this.evidence = evidence;
  }
}

/**
 * Repeats `attempt` until no assumption of the scope fails. This ends, because each repetition adds a new entry to
 * `failed`, and every assumption has finitely many subjects. A second failure of one entry is a bug, and is rethrown.
 */
export async function retryWithoutFailedAssumptions<Result>(
  scope: (typeof scopes)[Assumption],
  failed: FailedAssumptions,
  attempt: () => Promise<Result>,
  onFailure?: (failure: AssumptionError) => void,
): Promise<Result> {
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      const isInScope = error instanceof AssumptionError && scopes[error.assumption] === scope;
      if (!isInScope || failed.has(error.entry)) throw error;
      failed.add(error.entry);
      onFailure?.(error);
    }
  }
}
