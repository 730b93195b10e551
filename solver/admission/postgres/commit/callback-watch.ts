import { countScans } from "../inspect/service-hazards.ts";
import type { QueryRequest, SqlStatement } from "../session.ts";
import { TransactionConflict } from "./retry.ts";
import type { BatchNeeds, Transaction } from "./transaction.ts";

// A callback's SQL cannot be inspected in advance. The server counts the rows that a transaction changes in each table,
// so the batch is decided together, and restarts one at a time if the callback has changed a table that the rules read.

/** `truncate` and `refresh` count no rows, but give the table a new file. Without `track_counts`, this selects NULL. */
const countsSql = `
select case when current_setting('track_counts')::boolean then array(
  select concat_ws(' ', pg_stat_get_xact_tuples_inserted(id), pg_stat_get_xact_tuples_updated(id),
    pg_stat_get_xact_tuples_deleted(id), pg_relation_filenode(id))
  from unnest((select $1::oid[])) as id)::text end`;

/** Returns the requests to send before the callback, right after it, and after its deferred triggers. */
export function watchCallback(
  { target, dependencies: { watchedTables }, needs, isSerial }: Transaction,
  operationCount: number,
): Record<"before" | "afterCallback" | "afterTriggers", readonly QueryRequest[]> {
  if (isSerial || watchedTables.length === 0)
    return { before: [], afterCallback: [], afterTriggers: [] };
  const counts = { name: "changed rows", text: countsSql, values: [watchedTables] };
  const changes = requireUnchanged(
    counts,
    needs,
    "the write callback changed a table that the rules read",
  );
  const scans =
    operationCount > 1 && target.model.program.rules?.writesPer === undefined
      ? [
          requireUnchanged(
            countScans(watchedTables),
            needs,
            "the write callback used a table that the rules read",
          ),
        ]
      : [];
  return { before: [changes, ...scans], afterCallback: scans, afterTriggers: [changes] };
}

/** Returns a request to send twice. It restarts the batch one at a time unless it selects the same value both times. */
function requireUnchanged(statement: SqlStatement, needs: BatchNeeds, cause: string): QueryRequest {
  let earlier: string | undefined;
  const restart = (reason: string): never => {
    needs.serialCause = reason;
    throw new TransactionConflict(reason);
  };
  return {
    ...statement,
    onRows: ([row]) => {
      earlier ??=
        row?.[0] ??
        restart("the write callback may change what the rules read, and track_counts is off");
      if (row?.[0] !== earlier) restart(cause);
    },
  };
}
