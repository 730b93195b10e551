import type { QuerySession } from "../session.ts";

export type CatalogRelation = {
  readonly schema: string;
  readonly name: string;
  /** False for a view, a foreign table or a sequence. */
  readonly isTable: boolean;
  readonly comment: string | null;
  readonly columns: readonly CatalogColumn[];
};

export type CatalogColumn = {
  readonly name: string;
  /** The name of the type in `pg_type`. For a domain, `type`, `cast` and `modifier` describe its base type. */
  readonly type: string;
  /** The type as SQL, without a length or precision. */
  readonly cast: string;
  /** The encoded length or precision, or -1. */
  readonly modifier: number;
  readonly isEnum: boolean;
  readonly isGenerated: boolean;
  /** Whether the column rejects NULL, and neither a default nor a trigger can fill it. */
  readonly isRequired: boolean;
  /** The expression of a generated column. */
  readonly generation: string | null;
  /** False if the collation treats different strings as equal. */
  readonly isDeterministic: boolean;
  /** Whether a valid, non-partial and non-deferred unique index covers exactly this column. */
  readonly isUnique: boolean;
  /** Whether the current role has each privilege on this column. The key is produced by `describeRelationSql`. */
  readonly may: { readonly [privilege in Privilege]: boolean };
};

export type Privilege = "select" | "update" | "insert";

/** In `tgtype`, 7 has the bits for ROW, BEFORE and INSERT. */
const describeRelationSql = `
with recursive family (oid) as (
  select to_regclass($1)::oid
  union select inhrelid from pg_inherits join family on inhparent = family.oid)
select json_build_object(
  'schema', n.nspname, 'name', c.relname, 'isTable', c.relkind in ('r', 'p'),
  'comment', obj_description(c.oid, 'pg_class'),
  'columns', (
    select coalesce(json_agg(json_build_object(
      'name', a.attname, 'type', base.typname, 'cast', format_type(base.oid, -1),
      'modifier', greatest(a.atttypmod, t.typtypmod),
      'isGenerated', a.attgenerated <> '' or a.attidentity = 'a',
      'isRequired', (a.attnotnull or t.typnotnull) and not a.atthasdef and a.attidentity = '' and t.typdefaultbin is null
        and not exists (select from pg_trigger join family on tgrelid = family.oid where tgenabled in ('O', 'A') and tgtype & 7 = 7),
      'isEnum', base.typtype = 'e',
      'generation', (select pg_get_expr(adbin, adrelid) from pg_attrdef
        where adrelid = c.oid and adnum = a.attnum and a.attgenerated <> ''),
      'isDeterministic', coalesce(l.collisdeterministic, true),
      'isUnique', exists (
        select from pg_index i
        where i.indrelid = c.oid and i.indisunique and i.indisvalid and i.indimmediate
          and i.indpred is null and i.indnkeyatts = 1 and i.indkey[0] = a.attnum),
      'may', json_build_object(
        'select', has_column_privilege(c.oid, a.attnum, 'select'),
        'update', has_column_privilege(c.oid, a.attnum, 'update'),
        'insert', has_column_privilege(c.oid, a.attnum, 'insert'))
    ) order by a.attnum), '[]')
    from pg_attribute a
    join pg_type t on t.oid = a.atttypid
    join pg_type base on base.oid = coalesce(nullif(t.typbasetype, 0), t.oid)
    left join pg_collation l on l.oid = a.attcollation
    where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped)
)::text
from pg_class c join pg_namespace n on n.oid = c.relnamespace
where c.oid = to_regclass($1)`;

/** Looks up a relation by its name, with or without a schema. */
export async function findRelation(
  session: QuerySession,
  path: readonly string[],
): Promise<CatalogRelation | undefined> {
  if (path.includes("")) return undefined;
  const [rows] = await session({ text: describeRelationSql, values: [quoteIdentifier(...path)] });
  const json = rows?.[0]?.[0];
  return typeof json === "string" ? JSON.parse(json) : undefined;
}

/** Splits `schema.name` at its first dot. */
export function splitQualifiedName(name: string): readonly string[] {
  const dot = name.indexOf(".");
  return dot === -1 ? [name] : [name.slice(0, dot), name.slice(dot + 1)];
}

/** Quotes a name, or the parts of a qualified one, as SQL identifiers. */
export function quoteIdentifier(...path: readonly string[]): string {
  return path.map((name) => `"${name.replaceAll('"', '""')}"`).join(".");
}
