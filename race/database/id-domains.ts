import type { ObserverClient } from "./session.ts";

/** Columns that hold the same ids: a key, the sequences that fill it, and the foreign keys that reference it. */
export type IdDomain = {
  /** The columns, as keys in the format of `toColumnKey`. */
  readonly columns: ReadonlySet<string>;
  /** The oids of the sequences. */
  readonly sequences: readonly number[];
};

/** Pairs of a column and either its sequence or the column that it references. */
const linksSql = `
  select adrelid || ' ' || adnum as one, seqrelid::text as other from pg_attrdef d
    join pg_depend on classid = 'pg_attrdef'::regclass and objid = d.oid and refclassid = 'pg_class'::regclass
    join pg_sequence on seqrelid = refobjid
    where pg_get_expr(adbin, adrelid) like 'nextval(%'
  union all select a.attrelid || ' ' || a.attnum, objid::text from pg_attribute a
    join pg_attribute root on root.attname = a.attname
      and root.attrelid = coalesce(pg_partition_root(a.attrelid)::oid, a.attrelid)
    join pg_depend on classid = 'pg_class'::regclass and refclassid = classid and deptype = 'i'
      and refobjid = root.attrelid and refobjsubid = root.attnum
    where a.attidentity <> ''
  union all select conrelid || ' ' || own, confrelid || ' ' || referenced
    from pg_constraint, unnest(conkey, confkey) as pair (own, referenced) where contype = 'f'
      -- Two times may be equal by chance, so they do not identify rows.
      and not exists (select from pg_attribute join pg_type t on t.oid = atttypid
        where attrelid = conrelid and attnum = own and typcategory = 'D')`;

export async function readIdDomains(observer: ObserverClient): Promise<readonly IdDomain[]> {
  const { rows } = await observer.query<{ one: string; other: string }>(linksSql);
  const groups = new Map<string, ReadonlySet<string>>();
  for (const { one, other } of rows) {
    const merged = new Set([one, other].flatMap((key) => [...(groups.get(key) ?? [key])]));
    for (const key of merged) groups.set(key, merged);
  }
  return [...new Set(groups.values())].map((keys) => ({
    columns: new Set([...keys].filter((key) => key.includes(" "))),
    sequences: [...keys].filter((key) => !key.includes(" ")).map(Number),
  }));
}
