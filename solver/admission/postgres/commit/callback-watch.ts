import type { QueryRequest } from "../session.ts";
import { TransactionConflict } from "./retry.ts";
import type { Transaction } from "./transaction.ts";

// A callback's SQL cannot be inspected in advance. The server counts the rows that a transaction changes in each table,
// so the batch is decided together, and restarts one at a time if the callback has changed a table that the rules read.

/** `truncate` and `refresh` count no rows, but give the table a new file. Without `track_counts`, this selects NULL. */
const countsSql = `
select case when current_setting('track_counts')::boolean then array(
  select concat_ws(' ', pg_stat_get_xact_tuples_inserted(id), pg_stat_get_xact_tuples_updated(id),
    pg_stat_get_xact_tuples_deleted(id), pg_relation_filenode(id))
  from unnest((select $1::oid[])) as id)::text end`;

/** Returns the requests to send before the callback, and after it and its deferred triggers. */
export function watchCallback({
  dependencies: { watchedTables },
  needs,
  isSerial,
}: Transaction): Record<"before" | "after", readonly QueryRequest[]> {
  if (isSerial || watchedTables.length === 0) return { before: [], after: [] };
  const statement = { name: "changed rows", text: countsSql, values: [watchedTables] };
  let earlier: string | null | undefined;
  const restart = (cause: string): never => {
    needs.serialCause = cause;
    throw new TransactionConflict(cause);
  };
  const before: QueryRequest = {
    ...statement,
    onRows: ([row]) => {
      earlier =
        row?.[0] ??
        restart("the write callback may change what the rules read, and track_counts is off");
    },
  };
  const after: QueryRequest = {
    ...statement,
    onRows: ([row]) => {
      if (row?.[0] !== earlier) restart("the write callback changed a table that the rules read");
    },
  };
  return { before: [before], after: [after] };
}
