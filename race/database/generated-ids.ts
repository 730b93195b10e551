import type { IdDomain } from "./id-domains.ts";
import type { TableSnapshot } from "./read-tables.ts";
import type { RaceSchema } from "./schema.ts";
import type { ObserverClient } from "./session.ts";

/**
 * Returns a name for an id that was generated during the race, and `undefined` for any other value. `column` is
 * a key in the format of `toColumnKey`.
 */
export type IdNamer = (column: string, value: string | null) => string | undefined;

/**
 * Returns a function to call at the end of each interleaving. An id counts as generated if the setup's rows do not
 * contain it, and either its sequence has reached it or it varies between runs, as a random UUID does.
 */
export function createIdNamerReader(
  observer: ObserverClient,
  { tables, idDomains }: RaceSchema,
  initial: TableSnapshot,
  varyingColumns: ReadonlySet<string>,
): () => Promise<IdNamer> {
  const domainIndexes = new Map(
    idDomains.flatMap(({ columns }, index) => [...columns].map((key) => [key, index] as const)),
  );
  const initialNames = new Set(
    tables.flatMap(({ oid, numbers }, table) =>
      numbers.flatMap((number, column) => {
        const domain = domainIndexes.get(`${oid} ${number}`);
        const rows = domain === undefined ? [] : (initial[table] ?? []);
        return rows.map((row) => `${domain} ${row[column]}`);
      }),
    ),
  );
  return async () => {
    if (idDomains.length === 0) return () => undefined;
    const { rows } = await observer.query<{ oid: number; last: string | null; step: string }>(
      `select seqrelid as oid, pg_sequence_last_value(seqrelid)::text as last, seqincrement::text as step
      from pg_sequence where seqrelid = any($1)`,
      [idDomains.flatMap(({ sequences }) => sequences)],
    );
    const states = new Map(rows.map((row) => [row.oid, row]));
    const hasReached = (oid: number, value: bigint) => {
      const { last = null, step = "1" } = states.get(oid) ?? {};
      return last !== null && (BigInt(last) - value) * BigInt(step) >= 0n;
    };
    const isGenerated = ({ columns, sequences }: IdDomain, value: string) =>
      sequences.length === 0
        ? [...columns].some((key) => varyingColumns.has(key))
        : /^-?\d+$/.test(value) && sequences.some((oid) => hasReached(oid, BigInt(value)));
    return (column, value) => {
      const index = domainIndexes.get(column) ?? -1;
      const [domain, name] = [idDomains[index], `${index} ${value}`];
      if (domain === undefined || value === null || initialNames.has(name)) return undefined;
      return isGenerated(domain, value) ? name : undefined;
    };
  };
}
