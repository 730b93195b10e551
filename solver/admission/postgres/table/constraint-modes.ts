import type { QueryRows, QuerySession, SqlStatement } from "../session.ts";

// `set constraints all immediate` runs an operation's deferred triggers, and no statement restores the initial modes.
// So all constraints are deferred, and the initially immediate ones are then named. Naming the deferred ones instead
// would fail if another constraint of the same name is not deferrable.

/** A name selects every constraint of that name in its schema. */
const isNameableSql = `has_schema_privilege(connamespace, 'usage') and not exists (
  select from pg_constraint o where o.conname = c.conname and o.connamespace = c.connamespace and o.condeferred)`;

const immediateSql = `select distinct format('%s.%I', connamespace::regnamespace, conname)
from pg_constraint c where condeferrable and not condeferred and not pg_is_other_temp_schema(connamespace)`;

/** Selects the names for `formatModeReset`. Read them in each transaction, because a callback can write to any table. */
export const readImmediateConstraints: SqlStatement = {
  name: "immediate constraints",
  text: `${immediateSql} and ${isNameableSql}`,
};

/** Returns the SQL that gives the constraints their initial modes. */
export function formatModeReset(names: QueryRows): string {
  const exceptions = names.length === 0 ? "" : `; set constraints ${names.join(", ")} immediate`;
  return `set constraints all deferred${exceptions}`;
}

/** The same reset in PL/pgSQL, with the declaration of the variable that it reads. */
export const resetModesInLoop = {
  declaration: `yichus_immediate text := (select string_agg(name, ', ') from (${readImmediateConstraints.text}) as names (name));`,
  statements: `set constraints all deferred;
      if yichus_immediate is not null then execute 'set constraints ' || yichus_immediate || ' immediate'; end if;`,
};

/** Returns an initially immediate constraint on these tables that `formatModeReset` would leave deferred. */
export async function findUnnameableConstraint(
  session: QuerySession,
  oids: readonly string[],
): Promise<string | undefined> {
  const [rows] = await session({
    text: `${immediateSql} and array[conrelid, confrelid] && $1::oid[] and not (${isNameableSql}) order by 1`,
    values: [oids],
  });
  return rows?.[0]?.[0] ?? undefined;
}
