import type { Session, TimelineCheck } from "./database.ts";
import { isFunctionUnavailable, readTimeline, STANDBY_TIMELINE } from "./timeline.ts";

type Work<Result> = (session: Session) => Promise<Result>;

/** Applies the `checkTimeline` hint to the transactions of one pool. */
export type TimelineChecks = {
  /**
   * Calls `check` at once if the connection's timeline is known, and returns `work` itself. Otherwise it returns work
   * that also reads the timeline, and must run in a transaction, so that a failed check undoes it.
   */
  readonly add: <Result>(
    connection: object,
    work: Work<Result>,
    check: TimelineCheck | undefined,
  ) => Work<Result>;
  /** Runs a transaction, and runs it again if it has found that the server hides its timeline. */
  readonly run: <Result>(transaction: () => Promise<Result>) => Promise<Result>;
};

/** Thrown to trigger a rollback. It never escapes `run`. */
const hiddenTimeline = new Error("rolled back because the server hides its timeline");

/** A direct connection to a primary keeps its timeline, so that is read once. Behind a pooler, each transaction reads it. */
export function createTimelineChecks(isDirect: boolean): TimelineChecks {
  const timelines = new WeakMap<object, number>();
  let isHidden = false;
  return {
    add: (connection, work, check) => {
      if (check === undefined || isHidden) return work;
      const known = timelines.get(connection);
      if (known !== undefined) {
        check(known);
        return work;
      }
      return async (session) => {
        // The read shares a round trip with the first statements of the work, and its failure takes precedence.
        const [read, worked] = await Promise.allSettled([readTimeline(session), work(session)]);
        if (read.status === "rejected")
          throw isFunctionUnavailable(read.reason) ? hiddenTimeline : read.reason;
        if (isDirect && read.value !== STANDBY_TIMELINE) timelines.set(connection, read.value);
        check(read.value);
        if (worked.status === "rejected") throw worked.reason;
        return worked.value;
      };
    },
    run: (transaction) =>
      transaction().catch(async (error: unknown) => {
        if (error !== hiddenTimeline) throw error;
        isHidden = true;
        return transaction().catch((again: unknown) => {
          // The denial may have concerned the transaction's role instead.
          if (isFunctionUnavailable(again)) isHidden = false;
          throw again;
        });
      }),
  };
}
