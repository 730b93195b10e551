import type { WritesPer } from "../../rules/rules.ts";

/** How often the user's statements run for a batch of several operations. */
export type WriteSchedule = {
  /** Undefined if the command's rules leave it out. Each statement then runs once, and a repeated match restarts the batch. */
  readonly writesPer: WritesPer | undefined;
  /** For each statement, whether `ordinal` keeps counting if the operations are decided one at a time. */
  readonly countsOrdinal: readonly boolean[];
  /** Without `writesPer`: whether the writes run for each operation where they would otherwise be decided one at a time. */
  readonly prefersOperation: boolean;
  /** Without `writesPer`: why the operations are decided one at a time. */
  readonly serialCause: string | undefined;
  readonly warnings: readonly string[];
};

/** Returns the schedule for a known `writesPer`. `isBatchable` marks the statements that may always run once for the batch. */
export function scheduleWrites(
  writesPer: WritesPer,
  isBatchable: readonly boolean[],
): WriteSchedule {
  return {
    writesPer,
    countsOrdinal: isBatchable,
    prefersOperation: false,
    serialCause: undefined,
    warnings: [],
  };
}
