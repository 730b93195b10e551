import type pg from "pg";
import type { Transfer } from "./postgres-trial.ts";

// The hand-written batch: a PL/pgSQL function that loops over the transfers. It uses the tables `loop_*`.

/** The parts of the function that depend on the rules. */
export type LoopSql = {
  /** The lowest balance of the row `a`. */
  readonly floor: string;
  /** Follows each transfer `t` that fits. */
  readonly write: string;
};

/** Returns a function for a single caller: it does not lock its rows in order. It skips a transfer that does not fit. */
export function formatLoopFunction({ floor, write }: LoopSql): string {
  return `
create function transfer_all(batch json) returns int language plpgsql as $$
declare t record; source_balance bigint; target_balance bigint; applied int := 0;
begin
  for t in select * from json_to_recordset(batch) as b (id text, source text, target text, amount bigint) loop
    update loop_accounts a set balance = balance - t.amount
      where account = t.source and balance - t.amount >= ${floor} returning balance into source_balance;
    continue when not found;
    insert into loop_applied values (t.id);
    update loop_accounts set balance = balance + t.amount
      where account = t.target returning balance into strict target_balance;
    ${write};
    applied := applied + 1;
  end loop;
  return applied;
end $$`;
}

/** Sends a batch to the function, and returns the number of transfers that it applied. */
export async function sendBatch(pool: pg.Pool, batch: readonly Transfer[]): Promise<number> {
  const transfers = JSON.stringify(batch.map(({ id, input }) => ({ id, ...input })));
  const { rows } = await pool.query("select transfer_all($1) as applied", [transfers]);
  return rows[0].applied;
}
