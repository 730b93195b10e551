import { hasKnownEffects } from "../../sql/hazards.ts";
import type { KeyType } from "../../sql/plan-expressions.ts";
import { hasHiddenEffects } from "../../sql/row-effects.ts";
import { firstUserOid } from "../object-ids.ts";
import { snapshotSchema } from "../schema.ts";
import type { ObserverClient } from "../session.ts";

type CatalogColumn = {
  readonly name: string;
  readonly number: number;
  readonly keyType: KeyType | null;
  /** Whether equal values are identical, and their sum does not depend on the order of the terms. */
  readonly isExact: boolean;
  readonly isNullable: boolean;
  readonly isGenerated: boolean;
};

/** An ordinary table without inheritance, partitions or row security. Columns are given by their numbers. */
export type CatalogTable = {
  readonly oid: number;
  readonly name: string;
  readonly schema: string;
  readonly columns: readonly CatalogColumn[];
  /** The number of columns, including dropped ones. */
  readonly width: number;
  /** The immediate unique indexes on plain columns that cover all rows. */
  readonly keys: readonly { readonly index: number; readonly columns: readonly number[] }[];
  /** Whether a write runs no code of the schema, and `keys` are the only constraints between its rows. */
  readonly hasPlainWrites: boolean;
  /** The tables that its foreign keys refer to. */
  readonly parents: readonly number[];
  readonly referencingColumns: readonly number[];
  readonly referencedColumns: readonly number[];
};

/** The facts about a schema that are needed to tell which rows a statement accesses. Names are in lower case. */
export type RowCatalog = {
  readonly tables: readonly CatalogTable[];
  readonly relationNames: ReadonlySet<string>;
  readonly viewNames: ReadonlySet<string>;
  /**
   * The names that keep a statement from being analyzed: functions that may read tables, names whose meaning depends on
   * `search_path`, and views that hide something from a plan.
   */
  readonly opaqueNames: ReadonlySet<string>;
  readonly volatileNames: ReadonlySet<string>;
  readonly aggregateNames: ReadonlySet<string>;
  /** Whether any statement may run code that its plan does not name, through an operator, a cast or a domain. */
  readonly hasImplicitCode: boolean;
  /** Whether a sequence may return a value twice. */
  readonly mayRepeatIds: boolean;
};

const userRelations = `(select c.*, nspname from pg_class c join pg_namespace n on n.oid = relnamespace
  where c.oid >= ${firstUserOid} and nspname not like 'pg\\_%' and nspname <> '${snapshotSchema}')`;

/** The functions of the setup whose bodies may run queries. */
const userCode = `(select p.oid from pg_proc p join pg_language l on l.oid = prolang
  where p.oid >= ${firstUserOid} and lanname not in ('c', 'internal'))`;

const dependsOnUserCode = `pg_depend where refclassid = 'pg_proc'::regclass and refobjid in ${userCode}`;

const isPlainKey = `(indisunique and indimmediate and indisvalid and not indisexclusion and indexprs is null
  and indpred is null and ${firstUserOid} > all (indclass::oid[]))`;

const tablesSql = `
  with coded as materialized (select classid, objid from ${dependsOnUserCode}),
    texts as (select not exists (select from pg_collation where not collisdeterministic) as exact)
  select c.oid, relname as name, nspname as schema, relnatts as width,
    (select coalesce(json_agg(json_build_object('name', attname, 'number', attnum,
        'keyType', case when atttypid in (20, 21, 23) then 'integer' when atttypid = 2950 then 'uuid'
          when atttypid in (25, 1043) and exact then 'text' end,
        'isExact', atttypid in (16, 20, 21, 23, 1082, 1114, 1184, 2950) or atttypid in (25, 1043) and exact
          or atttypid = 1700 and atttypmod >= 0,
        'isNullable', not attnotnull or exists (select from pg_constraint
          where conrelid = c.oid and contype = 'n' and not convalidated),
        'isGenerated', attgenerated <> '') order by attnum), '[]')
      from pg_attribute where attrelid = c.oid and attnum > 0 and not attisdropped) as columns,
    (select coalesce(json_agg(json_build_object('index', indexrelid::int8, 'columns', indkey[0:indnkeyatts - 1])
        order by indexrelid), '[]')
      from pg_index where indrelid = c.oid and ${isPlainKey}) as keys,
    not (relhasrules
      or exists (select from pg_trigger where tgrelid = c.oid and not tgisinternal)
      or exists (select from pg_index where indrelid = c.oid and ((indisunique or indisexclusion) and not ${isPlainKey}
        or ('pg_class'::regclass, indexrelid) in (table coded)))
      or exists (select from pg_constraint k where conrelid = c.oid and ('pg_constraint'::regclass, k.oid) in (table coded))
      or exists (select from pg_attrdef d where adrelid = c.oid and ('pg_attrdef'::regclass, d.oid) in (table coded))
      or ('pg_class'::regclass, c.oid) in (table coded)) as "hasPlainWrites",
    array(select confrelid from pg_constraint where conrelid = c.oid and contype = 'f') as parents,
    array(select unnest(conkey) from pg_constraint where conrelid = c.oid and contype = 'f') as "referencingColumns",
    array(select unnest(confkey) from pg_constraint where confrelid = c.oid and contype = 'f') as "referencedColumns"
  from ${userRelations} c, texts
  where relkind = 'r' and not relrowsecurity and not relhassubclass and not relispartition`;

const relationsSql = `select lower(relname) as name, count(distinct relnamespace) > 1 as "isAmbiguous",
    string_agg(pg_get_viewdef(oid), ' ') filter (where relkind = 'v') as view
  from ${userRelations} c where relkind not in ('i', 'I', 'c') group by 1`;

const functionsSql = `select lower(proname) as name, provolatile = 'v' as "isVolatile", prokind = 'a' as "isAggregate",
    oid >= ${firstUserOid} as "isOwn",
    oid in ${userCode} or oid in (select objid from ${dependsOnUserCode} and classid = 'pg_proc'::regclass)
      or proname ~ '_to_xml|^ts_(stat|rewrite)$|^currtid|^pg_(relation|table|total_relation|indexes)_size$' as "isOpaque"
  from pg_proc where oid >= ${firstUserOid} or provolatile = 'v' or prokind = 'a' or proname ~ '_to_xml'`;

const flagsSql = `select exists (select from pg_sequence where seqcycle) as "mayRepeatIds",
  exists (select from ${dependsOnUserCode} and (classid in ('pg_operator'::regclass, 'pg_cast'::regclass,
      'pg_type'::regclass, 'pg_amproc'::regclass, 'pg_opclass'::regclass)
    or classid = 'pg_constraint'::regclass and objid in (select oid from pg_constraint where contypid <> 0)))
    as "hasImplicitCode",
  exists (select from pg_proc where oid in ${userCode} and concat(prosrc, pg_get_function_sqlbody(oid)) ~* 'setval')
    or exists (select from pg_attrdef where pg_get_expr(adbin, adrelid) ~* 'setval')
    or exists (select from pg_rewrite where oid >= ${firstUserOid} and pg_get_ruledef(oid) ~* 'setval') as "setsIds"`;

type RelationRow = { name: string; isAmbiguous: boolean; view: string | null };
type FunctionRow = Record<"isVolatile" | "isAggregate" | "isOwn" | "isOpaque", boolean> & {
  name: string;
};
type FlagsRow = Record<"mayRepeatIds" | "hasImplicitCode" | "setsIds", boolean>;

export async function readRowCatalog(observer: ObserverClient): Promise<RowCatalog> {
  const { rows: tables } = await observer.query<CatalogTable>(tablesSql);
  const { rows: relations } = await observer.query<RelationRow>(relationsSql);
  const { rows: functions } = await observer.query<FunctionRow>(functionsSql);
  const [flags] = (await observer.query<FlagsRow>(flagsSql)).rows;
  // The server's lower() changes only the ASCII letters of a name.
  const toNames = (rows: readonly { name: string }[]) =>
    new Set(rows.map(({ name }) => name.toLowerCase()));
  const views = relations.filter(({ view }) => view !== null);
  // A view may be built on another one, so one that hides something makes all of them opaque.
  const areViewsOpaque = views.some(({ view }) => hasHiddenEffects(view ?? ""));
  return {
    tables,
    relationNames: toNames(relations),
    viewNames: toNames(views),
    opaqueNames: toNames([
      ...relations.filter(({ isAmbiguous }) => isAmbiguous),
      ...(areViewsOpaque ? views : []),
      ...functions.filter(
        ({ name, isOpaque, isOwn, isVolatile }) =>
          isOpaque || (isOwn && isVolatile && !hasKnownEffects(name)),
      ),
    ]),
    volatileNames: toNames(functions.filter(({ isVolatile }) => isVolatile)),
    aggregateNames: toNames(functions.filter(({ isAggregate }) => isAggregate)),
    hasImplicitCode: flags?.hasImplicitCode !== false,
    mayRepeatIds: flags?.mayRepeatIds !== false || flags.setsIds,
  };
}
