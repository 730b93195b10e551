import type { Problem } from "../types.ts";

/** The options of `restore`. */
export type RestoreOptions = {
  /** The path of the backup file. */
  readonly file: string;
  /** Receives short status lines for a progress display, such as `saved 2000 of 9000 rows`. */
  readonly progress?: ((status: string) => void) | undefined;
};

/** The options of `backup`. */
export type BackupOptions = RestoreOptions & {
  /** Whether to replace the file if it exists. A ledger that fails verification never replaces one. Default: false. */
  readonly overwrite?: boolean | undefined;
};

/** The result of `backup`. `journals` and `postings` are the numbers of rows that were saved. */
export type BackupResult = {
  /**
   * The damage in the ledger. Empty for an intact ledger. `restore` repairs the codes `driftedBalances` and
   * `misstampedBalances`, and `eventlessJournals` if the outbox has an equal event. It rejects the file for any other.
   */
  readonly findings: readonly Problem[];
  readonly warnings: readonly string[];
  readonly journals: number;
  readonly postings: number;
};

/** The result of `restore`. `journals` and `postings` are the numbers of rows that were restored and verified. */
export type RestoreResult = {
  /** The events that were parked in the original ledger, and still are. */
  readonly parked: readonly Problem[];
  /** The balances that differed from their postings in the backup, and were rebuilt. Absent if there were none. */
  readonly rebuilt?: readonly Problem[];
  /** The events that the backup lacked, and that were copied from equal recorded ones. Absent if there were none. */
  readonly rebuiltEvents?: readonly Problem[];
  readonly journals: number;
  readonly postings: number;
};
