import type { Session } from "../store/database.ts";

// Keeps a query fast that looks up rows for each journal of one group.

/**
 * Selects the journals of a group, given an expression for its id. The array hides their number from the planner, which
 * would otherwise compile the query (JIT) for a large group, on every execution.
 */
export const selectGroupJournals = (group: string) =>
  `unnest(array(select journals from journals where group_id = ${group}))`;

/**
 * Makes the rest of the transaction use indexes. A plan that was cached for a small table would scan it once per
 * lookup. A joined session caches no plans, and keeps its caller's settings.
 */
export async function preferIndexes(session: Session): Promise<void> {
  if (session.isJoined) return;
  await session.query(
    "select set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true)",
  );
}
