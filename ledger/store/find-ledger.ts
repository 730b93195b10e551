import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { ROLE_OF_LEDGER } from "./app-role.ts";
import type { Database, Row, Session } from "./database.ts";
import { APP_ROLE } from "./database.ts";
import type { Migration, MigrationProblem } from "./migrate.ts";
import { departure, readHistory } from "./migrate.ts";
import { countOf, onlyRow, textOf, textOrNull, truthOf } from "./row.ts";
import { SQL_STATE, sqlStateOf } from "./sql-state.ts";

/** The oldest schema that is read as it is: an older one is migrated first. */
export const OLDEST_READ = "0014_2026-12-01_balances_found_first.sql";

/** Why a database cannot be read as a ledger. */
export type FindProblem =
  /** It has no tables of evenly; `tables` counts those of others. */
  | { readonly code: "no_ledger"; readonly database: string; readonly tables: number }
  /** There is a ledger, and this login may not act as the application. */
  | { readonly code: "no_rights"; readonly login: string; readonly role: string }
  /** The schema is too old to read. Its owner has to migrate it. */
  | { readonly code: "older"; readonly name: string }
  | MigrationProblem;

/** Returns the name of the ledger's newest migration, or why it cannot be read. Changes nothing. */
export async function findLedger(
  database: Database,
  migrations: readonly Migration[],
): Promise<Outcome<string, FindProblem>> {
  const { mayAct, row } = await look(database);
  if (!truthOf(row, "visible") && textOrNull(row, "hidden") === null) {
    return refused({
      code: "no_ledger",
      database: textOf(row, "database"),
      tables: countOf(row, "tables"),
    });
  }
  if (!mayAct || !truthOf(row, "visible")) {
    return refused({ code: "no_rights", login: textOf(row, "login"), role: textOf(row, "role") });
  }
  const applied = await database.transaction("snapshot", readHistory);
  const problem = await departure(applied, migrations);
  if (problem !== undefined) return refused(problem);
  const newest = applied.at(-1)?.name ?? "no migration";
  return newest < OLDEST_READ ? refused({ code: "older", name: newest }) : done(newest);
}

/** Queries as the application role, or as the login if that role is missing or not granted. */
async function look(database: Database): Promise<{ readonly mayAct: boolean; readonly row: Row }> {
  const facts = async (session: Session) => onlyRow(await session.query(factsQuery));
  try {
    return { mayAct: true, row: await database.transaction("snapshot", facts) };
  } catch (error) {
    const state = sqlStateOf(error);
    if (state !== SQL_STATE.notPermitted && state !== SQL_STATE.invalidParameter) throw error;
    return { mayAct: false, row: await database.transaction("owner", facts) };
  }
}

/** Other programs have a table `schema_migrations` as well: that of evenly keeps digests. */
const factsQuery = `
  with histories as (
    select c.oid, c.relnamespace
    from pg_class as c
    join pg_attribute as a on a.attrelid = c.oid and a.attname = 'digest'
    where c.relname = 'schema_migrations' and c.relkind = 'r'
  )
  select
    session_user::text as login,
    coalesce((${ROLE_OF_LEDGER}), '${APP_ROLE}') as role,
    current_database()::text as database,
    exists (select from histories where oid = to_regclass('schema_migrations')) as visible,
    (
      select min(relnamespace::regnamespace::text) from histories
      where not has_schema_privilege(relnamespace, 'USAGE')
    ) as hidden,
    (
      select count(*)::integer from pg_class as c
      where c.relkind in ('r', 'p', 'v', 'm') and c.relnamespace = current_schema()::regnamespace
    ) as tables`;
