import type { QuerySession, SqlStatement } from "../session.ts";

/** The objects whose definitions an inspection relied on. `names` are resolved again, in case a table was replaced. */
export type InspectedObjects = {
  /** The table of balances comes first. */
  readonly names: readonly string[];
  readonly relations: readonly string[];
  readonly functions: readonly string[];
  readonly enums: readonly string[];
};

/**
 * Returns the oids of one function for each name that the SQL calls, and of the enums whose labels it may contain. The
 * server does not parse a prepared statement again when such a function gets an overload, or a label is renamed.
 */
export async function findResolvedNames(
  session: QuerySession,
  sql: string,
): Promise<Pick<InspectedObjects, "functions" | "enums">> {
  const calls = sql.matchAll(/(?:"([^"]+)"|([\p{L}\d_$]+))\s*\(/gu);
  const names = Array.from(calls, ([, quoted, plain = ""]) => quoted ?? plain.toLowerCase());
  const [functions = [], enums = []] = await session(
    {
      text: "select min(oid)::text from pg_proc where proname = any($1::name[]) group by proname",
      values: [names],
    },
    {
      text: "select distinct enumtypid::text from pg_enum where strpos($1, replace(enumlabel, '''', '''''')) > 0",
      values: [/['$]/.test(sql) ? sql : ""],
    },
  );
  return { functions: functions.map(([oid]) => oid ?? ""), enums: enums.map(([oid]) => oid ?? "") };
}

/**
 * Selects a text that changes with the definition of any of the objects. A changed catalog row has a new `xmin`. The
 * subqueries keep the planner on the indexes, and on one plan for all parameters.
 */
export function readCatalogVersion({
  names,
  relations,
  functions,
  enums,
}: InspectedObjects): SqlStatement {
  return {
    name: "catalog version",
    text: versionSql,
    values: [names, relations, functions, enums],
  };
}

/** Returns SQL for a value that changes with the definition of any column of a relation. */
export function formatColumnVersions(oid: string): string {
  return `array(select xmin from pg_attribute where attrelid = ${oid}::oid and attnum > 0)`;
}

/** Returns SQL for a value that changes with the defaults of a relation's columns and of their domains. */
export function formatDefaultVersions(oid: string): string {
  return `array(select xmin from pg_attrdef where adrelid = ${oid}
    union all select (select xmin from pg_type where oid = atttypid) from pg_attribute where attrelid = ${oid} and attnum > 0 and atttypid >= 16384)`;
}

/** Returns SQL for a value that changes with the definition of these functions, and with their overloads. */
export function formatFunctionVersions(oids: string): string {
  const overloads = "array(select oid from pg_proc where proname = p.proname)";
  return `array(select (select concat(xmin, case when prorettype <> 'trigger'::regtype then ${overloads} end)
    from pg_proc p where oid = id) from unnest((select ${oids}::oid[])) as id)`;
}

/** Returns SQL for a value that changes with the labels of these enums. */
export function formatEnumVersions(oids: string): string {
  return `array(select array(select xmin from pg_enum where enumtypid = id)::text from unnest((select ${oids}::oid[])) as id)`;
}

/**
 * SQL for a value that changes with the user's operators and casts. Any of them counts, because SQL can use a cast or
 * an operator without naming it. The oids below 16384 belong to the system.
 */
export const operatorAndCastVersions =
  "array(select oid from pg_operator where oid >= 16384 union all select oid from pg_cast where oid >= 16384 order by 1)";

const versionSql = `
select concat($1::regclass[]::oid[], ${formatColumnVersions("(select ($1::regclass[])[1])")},
  array(select (select concat_ws(' ', relname, relnamespace, pg_table_is_visible(id), relnatts, relchecks,
      case when relhastriggers then array(select xmin from pg_trigger where tgrelid = id) end,
      case when relhasrules then array(select xmin from pg_rewrite where ev_class = id) end,
      case when relrowsecurity then array(select xmin from pg_policy where polrelid = id) end,
      case when relhassubclass then array(select inhrelid from pg_inherits where inhparent = id) end,
      relforcerowsecurity, relispartition, ${formatDefaultVersions("id")})
    from pg_class where oid = id) from unnest((select $2::oid[])) as id),
  ${formatFunctionVersions("$3")}, ${formatEnumVersions("$4")}, ${operatorAndCastVersions})`;
