import type { SqlStatement } from "../session.ts";

/** The objects whose definitions an inspection relied on. `names` are resolved again, in case a table was replaced. */
export type InspectedObjects = {
  /** The table of balances comes first. */
  readonly names: readonly string[];
  readonly relations: readonly string[];
  readonly functions: readonly string[];
};

/**
 * Selects a text that changes with the definition of any of the objects. A changed catalog row has a new `xmin`. The
 * subqueries keep the planner on the indexes, and on one plan for all parameters.
 */
export function readCatalogVersion({
  names,
  relations,
  functions,
}: InspectedObjects): SqlStatement {
  return { name: "catalog version", text: versionSql, values: [names, relations, functions] };
}

/** Returns SQL for a value that changes with the definition of any column of a relation. */
export function formatColumnVersions(oid: string): string {
  return `array(select xmin from pg_attribute where attrelid = ${oid}::oid and attnum > 0)`;
}

const versionSql = `
select concat($1::regclass[]::oid[], ${formatColumnVersions("(select ($1::regclass[])[1])")},
  array(select (select concat_ws(' ', relname, relnamespace, relnatts, relchecks,
      case when relhastriggers then array(select xmin from pg_trigger where tgrelid = id) end,
      case when relhasrules then array(select xmin from pg_rewrite where ev_class = id) end,
      case when relrowsecurity then array(select xmin from pg_policy where polrelid = id) end,
      case when relhassubclass then array(select inhrelid from pg_inherits where inhparent = id) end,
      relforcerowsecurity, relispartition, array(select xmin from pg_attrdef where adrelid = id))
    from pg_class where oid = id) from unnest((select $2::oid[])) as id),
  array(select (select xmin from pg_proc where oid = id) from unnest((select $3::oid[])) as id))`;
