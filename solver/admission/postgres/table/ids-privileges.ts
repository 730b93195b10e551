import type { QuerySession } from "../session.ts";

// Hosted databases grant every new table to anonymous roles by default. Whoever can write the ids table can make an
// operation apply twice or never, and whoever can read it sees every operation.

const grantsSql = `
select case g.grantee when 0 then 'public' else g.grantee::regrole::text end
from pg_class c, aclexplode(c.relacl) g
where c.oid = to_regclass($1) and g.grantee <> c.relowner`;

/** Revokes the privileges that a table has just received from `alter default privileges`. */
export async function revokeDefaultPrivileges(session: QuerySession, sql: string): Promise<void> {
  const [rows = []] = await session({ text: `${grantsSql} group by g.grantee`, values: [sql] });
  if (rows.length > 0) await session({ text: `revoke all on ${sql} from ${rows.join(", ")}` });
}

/**
 * Selects PUBLIC, the roles that new tables are granted to, and the roles with `grant all`, of which `trigger` is the
 * sign. It omits the roles through which the current user has access.
 */
const exposedSql = `${grantsSql} and not c.relrowsecurity
  and (g.grantee = 0 or (
    (g.privilege_type = 'TRIGGER' or g.grantee in (
      select (aclexplode(d.defaclacl)).grantee from pg_default_acl d
      where d.defaclrole = c.relowner and d.defaclobjtype = 'r' and d.defaclnamespace in (0, c.relnamespace)))
    and not exists (
      select from pg_roles r where r.oid = g.grantee and (r.rolname = current_user
        or pg_has_role(r.oid, 'usage') and not pg_has_role(c.relowner, 'usage')))))
group by g.grantee order by 1`;

/** Returns a warning if other roles seem to have access to an existing ids table by accident. */
export async function checkIdsPrivileges(
  session: QuerySession,
  sql: string,
): Promise<string | undefined> {
  const [rows = []] = await session({ text: exposedSql, values: [sql] });
  if (rows.length === 0) return undefined;
  const roles = rows.join(", ");
  return `Warning: the applied ids in ${sql} are open to ${roles}. The owner can run: revoke all on ${sql} from ${roles}; and then, for each role that runs yichus: grant select (id, operation, input), insert (id, operation, input) on ${sql} to ROLE;`;
}
