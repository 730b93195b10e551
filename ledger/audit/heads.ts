import type { ChainHead, ChainHeads } from "@receipts/formats/ledger/heads.ts";
import type { Anchor } from "@receipts/formats/ledger/verification.ts";
import type { Database, Session } from "../store/database.ts";
import { getBigInt, getText, getTextOrNull } from "../store/row.ts";

/**
 * Reads the head of each group's hash chain, which is its last journal. The caller stores the heads outside the
 * ledger, to detect later changes to history.
 */
export function readHeads(database: Database): Promise<ChainHeads> {
  return database.transaction("snapshot", async (session) => {
    const rows = await session.query(`
      select distinct on (group_id)
        group_id::text as "group", sequence, encode(chain_digest, 'hex') as digest
      from journals
      order by group_id, sequence desc`);
    return {
      schema: "evenly.heads/1",
      heads: rows.map((row) => ({
        group: getText(row, "group"),
        sequence: Number(getBigInt(row, "sequence")),
        digest: getText(row, "digest"),
      })),
    };
  });
}

/**
 * Returns the saved chain heads that the ledger no longer contains, because a chain was truncated or rewritten. It
 * compares stored digests only; `findBrokenChains` checks that those digests match the rows.
 */
export async function findLostHeads(
  session: Session,
  heads: readonly ChainHead[],
): Promise<Anchor> {
  const rows = await session.query(
    `select
       kept."group"::text as "group", kept.sequence, kept.digest,
       encode(j.chain_digest, 'hex') as found
     from unnest($1::uuid[], $2::bigint[], $3::text[]) as kept ("group", sequence, digest)
     left join journals as j on j.group_id = kept."group" and j.sequence = kept.sequence
     where encode(j.chain_digest, 'hex') is distinct from kept.digest
     order by kept."group", kept.sequence`,
    [
      heads.map(({ group }) => group),
      heads.map(({ sequence }) => sequence.toString()),
      heads.map(({ digest }) => digest),
    ],
  );
  return {
    heads: heads.length,
    lost: rows.map((row) => ({
      group: getText(row, "group"),
      sequence: Number(getBigInt(row, "sequence")),
      digest: getText(row, "digest"),
      found: getTextOrNull(row, "found"),
    })),
  };
}
