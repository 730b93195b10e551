// The number 1 in a JSON document may be an id or a quantity. If the sequences are first moved to unusual values, the
// ids of a run can be recognized wherever they occur.

import type { IdDomain } from "./id-domains.ts";
import type { ObserverClient } from "./session.ts";

export type ShiftedSequence = {
  /** A column that holds the sequence's ids, as a key in the format of `toColumnKey`. */
  readonly column: string;
  /** The sequence's last value before the shift. */
  readonly original: bigint;
  readonly shifted: bigint;
};

/** Large enough to be no count, and too small to be a time. */
const firstOffset = 3_170_000;

/** The distance between the offsets of two sequences. */
const spacing = 10_000;

/** Advances those of the sequences `oids` that ascend and have enough room. */
export async function shiftSequences(
  observer: ObserverClient,
  domains: readonly IdDomain[],
  oids: readonly number[],
): Promise<readonly ShiftedSequence[]> {
  const { rows } = await observer.query<{ oid: number; original: string; shifted: string }>(
    `select oid, original::text, setval(oid, original + distance)::text as shifted
    from unnest($1::oid[], $2::int8[]) as targets (oid, distance) join pg_sequence on seqrelid = oid,
      coalesce(pg_sequence_last_value(oid), seqstart - 1) as original
    where seqincrement > 0 and original::numeric + distance + ${spacing} < seqmax`,
    [oids, oids.map((_, index) => firstOffset + index * spacing)],
  );
  return rows.map(({ oid, original, shifted }) => {
    const [column = ""] = domains.find(({ sequences }) => sequences.includes(oid))?.columns ?? [];
    return { column, original: BigInt(original), shifted: BigInt(shifted) };
  });
}

/** Lists the sequences that can be shifted now. `setval` would wait for an open transaction that has altered one. */
export async function listUnlockedSequences(observer: ObserverClient): Promise<readonly number[]> {
  const { rows } = await observer.query<{ oid: number }>(`
    select oid from pg_class where relkind = 'S' and relpersistence <> 't' and oid not in (
      select relation from pg_locks
      where locktype = 'relation' and mode not in ('AccessShareLock', 'RowExclusiveLock')) order by 1`);
  return rows.map(({ oid }) => oid);
}

/** Returns the sequence that gave a number after its shift, if any. */
export function findSequence(
  sequences: readonly ShiftedSequence[],
  value: bigint,
): ShiftedSequence | undefined {
  return sequences.find(({ shifted }) => value > shifted && value - shifted < spacing);
}
