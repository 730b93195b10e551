import type { Session } from "./database.ts";

/**
 * The locks that a migration needs on a ledger that is in use, by the migration's number. The first statement may wait,
 * and the others never do.
 */
const LOCKS: Readonly<Record<string, readonly TableLock[]>> = {
  "0018": [
    { tables: "outbox", mode: "access exclusive" },
    { tables: "relay_checkpoints", mode: "access exclusive" },
    { tables: "groups, journals, members", mode: "share" },
  ],
};

type TableLock = { readonly tables: string; readonly mode: string };

/** How long one attempt waits for the first table, and then for the others. Writers wait behind it. */
const WAIT = "400ms";

/**
 * Takes all locks of a migration, or throws `lock_not_available` or `insufficient_privilege`. It never waits for one
 * table while it blocks the writers of another, so it cannot be part of a deadlock, in which the server might abort a
 * writer.
 */
export async function lockForMigration(session: Session, name: string): Promise<void> {
  const [first, ...others] = LOCKS[name.slice(0, 4)] ?? [];
  if (first === undefined) return;
  const allTables = [first, ...others].map(({ tables }) => tables).join(", ");
  await session.script(`
    -- A role can have the privilege to lock a table that it may not alter, and would then block writers in vain.
    do $$
    begin
      if exists (
        select from pg_class where oid = any ('{${allTables}}'::regclass[]) and not pg_has_role(relowner, 'usage')
      ) then
        raise insufficient_privilege using message = 'this role does not own its tables';
      end if;
    end
    $$;
    -- This lock blocks no writer. Autovacuum gives way only to a transaction that has waited for deadlock_timeout.
    set local lock_timeout = '3s';
    lock table ${allTables} in share update exclusive mode;
    set local lock_timeout = '${WAIT}';
    ${toStatement(first)};
    do $$
    declare
      deadline timestamptz := clock_timestamp() + interval '${WAIT}';
    begin
      loop
        begin
          ${others.map((lock) => `${toStatement(lock)} nowait;`).join(" ")}
          return;
        exception when lock_not_available then
          if clock_timestamp() > deadline then raise; end if;
          perform pg_sleep(0.005);
        end;
      end loop;
    end
    $$;
    set local lock_timeout to default`);
}

function toStatement({ tables, mode }: TableLock): string {
  return `lock table ${tables} in ${mode} mode`;
}
