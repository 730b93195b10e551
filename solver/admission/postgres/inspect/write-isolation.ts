import { type QuerySession, selectJson } from "../session.ts";
import type { Reach } from "../table/reach.ts";
import { mentions, traceCode } from "../table/user-code.ts";
import type { Changes, Writer } from "./changes.ts";

// Finds the parts of a batch's writes that no other part can observe, and that may therefore run once for all operations.

export type WriteIsolation = {
  /** For each statement, whether one run for the batch provably leaves the same data as one for each operation. */
  readonly isBatchable: readonly boolean[];
  /** The same for a statement that groups by `operation_id`, unless it reads `ordinal`. */
  readonly isGroupable: readonly boolean[];
  /** Whether the statements could tell a batch's net change of the balances from the change by each operation. */
  readonly observesBalances: boolean;
  /** Whether a trigger or a constraint may wait for the commit. */
  readonly hasDeferredTriggers: boolean;
  /** Whether the writes can reach tables that the inspection cannot name. */
  readonly isOpaque: boolean;
};

type InspectedWrite = Reach &
  Writer &
  Readonly<Record<"isPlainInsert" | "isGroupedInsert" | "sortsByOrdinal", boolean>>;

type RelationFacts = {
  readonly oid: string;
  /** Whether a query of it can read other relations: it is a view or a foreign table, or has policies. */
  readonly isIndirect: boolean;
  readonly hasInsertTrigger: boolean;
  readonly hasDeferredTrigger: boolean;
  /** The tables that a foreign key joins to it, in either direction. */
  readonly neighbors: readonly string[];
  /** The names of the sequences of its identity columns, its defaults and its domains' defaults. */
  readonly sequences: readonly string[];
};

/** Matches the calls that pass values between statements without a table, unless they advance a sequence that they name. */
const sessionStatePattern =
  /\b(?:currval|lastval|setval|set_config)\b|\bnextval\b(?!\(\s*'+[^']+'+\s*(?:::regclass)?\))/i;

export async function findWriteIsolation(
  session: QuerySession,
  ownTables: readonly string[],
  writes: readonly InspectedWrite[],
  changes: Changes,
): Promise<WriteIsolation> {
  const queried = changes.functions.flatMap(({ relations }) => relations);
  const changed = changes.tables.map(({ oid }) => oid);
  const facts = await selectJson<RelationFacts>(session, factsSql, [[...queried, ...changed]]);
  const getFacts = (oids: readonly string[]) => facts.filter(({ oid }) => oids.includes(oid));
  const isOpaque =
    changes.opaque !== undefined || getFacts(queried).some(({ isIndirect }) => isIndirect);
  const listFamily = (roots: readonly string[]) =>
    changes.tables.filter(({ root }) => roots.includes(root));
  const code = [
    ...writes.map(({ sql }) => sql),
    ...changes.functions.map(({ definition }) => definition),
  ].join("\n");
  const sharesState = sessionStatePattern.test(
    [code, ...changes.tables.map((each) => each.expressions)].join("\n"),
  );

  const isIsolated = async (write: InspectedWrite): Promise<boolean> => {
    const family = listFamily(write.written);
    const oids = family.map(({ oid }) => oid);
    const own = getFacts(oids);
    const others = writes.filter((other) => other !== write);
    const writers = changes.writers.filter((other) => other !== write);
    const touched = [
      ...others.flatMap(({ relations }) => relations),
      ...listFamily(writers.flatMap(({ written }) => written)).map(({ oid }) => oid),
    ];
    const sequences = own.flatMap((each) => each.sequences);
    const neighbors = own.flatMap((each) => each.neighbors);
    const otherSequences = getFacts(changed.filter((oid) => !oids.includes(oid))).flatMap(
      (each) => each.sequences,
    );
    const text = [write.text, ...family.map(({ expressions }) => expressions)].join("\n");
    return (
      write.relations.length === 1 &&
      oids.every((oid) => ![...ownTables, ...touched, ...queried, ...neighbors].includes(oid)) &&
      neighbors.every((oid) => !touched.includes(oid)) &&
      own.every(({ hasInsertTrigger }) => !hasInsertTrigger) &&
      !mentions(write.sql, "nextval") &&
      (write.isPlainInsert || write.sortsByOrdinal || sequences.length === 0) &&
      sequences.every((name) => !otherSequences.includes(name) && !mentions(code, name)) &&
      (await traceCode(session, text)).functions.length === 0
    );
  };

  const isBatchable: boolean[] = [];
  const isGroupable: boolean[] = [];
  for (const write of writes) {
    const isInsert = write.isPlainInsert || write.isGroupedInsert;
    const isUnobserved = isInsert && !isOpaque && !sharesState && (await isIsolated(write));
    isBatchable.push(isUnobserved && write.isPlainInsert);
    isGroupable.push(isUnobserved && write.isGroupedInsert);
  }
  const balanceTables = listFamily(ownTables);
  const reached = [...queried, ...writes.flatMap(({ relations }) => relations)];
  const written = listFamily(changes.writers.flatMap((each) => each.written)).map(({ oid }) => oid);
  return {
    isBatchable,
    isGroupable,
    isOpaque,
    observesBalances:
      isOpaque ||
      balanceTables.some(({ oid }) => reached.includes(oid) || written.includes(oid)) ||
      (queried.length > 0 && balanceTables.some(({ triggers }) => triggers.length > 0)),
    hasDeferredTriggers: isOpaque || getFacts(changed).some((each) => each.hasDeferredTrigger),
  };
}

/** In `tgtype`, 4 is the bit for INSERT. An identity column's sequence depends on its table, and a default or a domain on its sequence. */
const factsSql = `
select r.oid::text, relkind in ('v', 'f') or relrowsecurity as "isIndirect",
  exists (select from pg_trigger where tgrelid = r.oid and not tgisinternal and tgenabled <> 'D' and tgtype & 4 <> 0) as "hasInsertTrigger",
  exists (select from pg_trigger where tgrelid = r.oid and tginitdeferred) as "hasDeferredTrigger",
  array(select (case conrelid when r.oid then confrelid else conrelid end)::text from pg_constraint
    where contype = 'f' and r.oid in (conrelid, confrelid)) as neighbors,
  array(select relname from pg_class where relkind = 'S' and oid in (
    select objid from pg_depend where classid = 'pg_class'::regclass and refclassid = 'pg_class'::regclass and refobjid = r.oid
    union select refobjid from pg_attrdef d join pg_depend on classid = 'pg_attrdef'::regclass and objid = d.oid
      where refclassid = 'pg_class'::regclass and adrelid = r.oid
    union select refobjid from pg_attribute join pg_depend on classid = 'pg_type'::regclass and objid = atttypid
      where refclassid = 'pg_class'::regclass and attrelid = r.oid)) as sequences
from pg_class r where r.oid = any($1::oid[])`;
