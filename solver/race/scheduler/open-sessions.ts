import type { RaceDatabaseState } from "./database-state.ts";
import type { Schedule } from "./schedule.ts";

/** Leaves room under the default `max_connections` of 100. */
const replaySessionsMax = 60;

/**
 * Opens as many sessions as each call can need. The race that printed the schedule had them from its earlier runs, and
 * a parallel query that has to wait for a new connection would lose its place in the order.
 */
export async function openReplaySessions(
  dbState: RaceDatabaseState,
  { steps }: Schedule,
  poolSize: number,
): Promise<void> {
  const countMax = Math.min(poolSize, Math.floor(replaySessionsMax / dbState.sessions.length));
  for (const participantIndex of steps) {
    if ((dbState.sessions[participantIndex]?.length ?? 0) < countMax)
      await dbState.openSession(participantIndex);
  }
}
