import type { TransactionMode } from "./database.ts";
import { APP_ROLE } from "./database.ts";

/**
 * Selects the ledger's application role, which is the role that may insert journals. Roles are server-wide, so a
 * second ledger may have its own role, whose name starts with the default role's name.
 */
export const LEDGER_ROLE_QUERY = `
  select a.grantee::regrole::text as role
  from pg_class as c, aclexplode(c.relacl) as a
  where c.oid = to_regclass('journals')
    and a.privilege_type = 'INSERT'
    and a.grantee <> c.relowner
    and pg_get_userbyid(a.grantee) ~ '^${APP_ROLE}(_[a-z0-9_]+)?$'
  order by 1
  limit 1`;

/**
 * Selects the role for a new ledger. It picks the default role, unless that role already serves another owner's
 * ledger, whose logins could then read this one. A grant WITH ADMIN OPTION counts as consent to share the role.
 */
export const NEW_LEDGER_ROLE_QUERY = `
  select name as role
  from pg_database as here
  join pg_roles as me on me.rolname = current_user
  cross join lateral (
    values
      (1, '${APP_ROLE}'),
      (2, '${APP_ROLE}_' || case when here.datname ~ '^[a-z0-9_]{1,40}$' then here.datname::text end),
      (3, '${APP_ROLE}_' || here.oid)
  ) as candidates (place, name)
  left join pg_roles as r on r.rolname = name
  where here.datname = current_database()
    and name is not null
    and (
      r.oid is null
      or exists (select from pg_auth_members where roleid = r.oid and member = me.oid and admin_option)
      or (
        (me.rolsuper or (me.rolcreaterole and current_setting('server_version_num')::integer < 160000))
        -- Check who owns the tables that the role can access in other databases. Tables owned by the
        -- bootstrap superuser (oid 10) have no ownership row in pg_shdepend.
        and not exists (
          select
          from pg_shdepend as granted
          left join pg_shdepend as owned
            on (owned.dbid, owned.classid, owned.objid, owned.deptype)
              = (granted.dbid, granted.classid, granted.objid, 'o')
          where granted.refclassid = 'pg_authid'::regclass
            and granted.refobjid = r.oid
            and granted.classid = 'pg_class'::regclass
            and granted.dbid <> here.oid
            and coalesce(owned.refobjid, 10) <> me.oid
        )
      )
    )
  order by place
  limit 1`;

type RunQuery = (sql: string) => Promise<readonly Readonly<Record<string, unknown>>[]>;

/**
 * Returns a function that looks up the application role and caches it. A transaction in `owner` mode clears the cache,
 * because it may create the ledger. If the database has no ledger, the function returns the default role.
 */
export function createAppRoleLookup(): (
  mode: TransactionMode,
  runQuery: RunQuery,
) => Promise<string | undefined> {
  let cachedRole: string | undefined;
  return async (mode, runQuery) => {
    if (mode === "owner") {
      cachedRole = undefined;
      return undefined;
    }
    if (cachedRole === undefined) {
      const role = (await runQuery(LEDGER_ROLE_QUERY))[0]?.["role"];
      cachedRole = typeof role === "string" ? role : APP_ROLE;
    }
    return cachedRole;
  };
}
