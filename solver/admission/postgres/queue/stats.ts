import type { CommitTarget } from "../commit/target.ts";
import type { AdmitterStats } from "../types.ts";
import { measureBacklog } from "./backlog.ts";
import type { Backlog } from "./submission.ts";

/** The outcomes of an admitter's submissions so far. */
type OutcomeCounts = {
  readonly verdicts: Record<keyof AdmitterStats["verdicts"], number>;
  readonly errors: Record<keyof AdmitterStats["errors"], number>;
};

/** Every count starts at zero, because a monitor misses the first increase of a series that it has not seen. */
export function createOutcomeCounts(): OutcomeCounts {
  return {
    verdicts: { admitted: 0, "already applied": 0, deferred: 0, refused: 0, inconclusive: 0 },
    errors: {
      setup: 0,
      operation: 0,
      "queue full": 0,
      closed: 0,
      aborted: 0,
      database: 0,
      "unknown outcome": 0,
    },
  };
}

export function readStats(
  backlog: Backlog,
  { verdicts, errors }: OutcomeCounts,
  { commitCounts: { guarded, loop, ordinary } }: CommitTarget,
): AdmitterStats {
  return {
    ...measureBacklog(backlog),
    verdicts: { ...verdicts },
    errors: { ...errors },
    commits: guarded + loop + ordinary,
    diagnostics: { guardedCommits: guarded, loopCommits: loop, ordinaryCommits: ordinary },
  };
}
