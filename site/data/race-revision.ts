import { createHash } from "node:crypto";
import type { Race } from "@receipts/formats/solver/race.ts";

/** The digest of each race's statements while share links had no revision. Never edit this table. */
const originalDigests: Readonly<Record<string, string>> = {
  "race/last-ticket": "bc18d37e",
  "race/last-ticket-for-update": "0363e6b2",
  "race/last-ticket-conditional": "217073b4",
  "race/doctors": "df4d07ed",
  "race/lost-update": "f5be6302",
  "race/voucher": "f1c2c07e",
  "race/voucher-key": "f1c2c07e",
  "race/outbox": "626bf40c",
  "race/transfer": "01667001",
  "race/shop/last-ticket": "cc1e14d2",
  "race/relay-by-number": "36fa9d39",
  "race/relay-by-xid": "85ec0588",
  "race/relay-below-watermark": "288ca879",
  "race/relay-lock-first": "04504702",
  "race/g0": "8adfe106",
  "race/g1a": "3c20c925",
  "race/g1b": "02deb028",
  "race/g1c": "2b85213c",
  "race/otv": "354a29be",
  "race/pmp": "93b1ef31",
  "race/p2": "588ac938",
  "race/p4": "9e6a2c48",
  "race/g-single": "cd80c09b",
  "race/g2-item": "efdaa9a5",
  "race/g2": "aadc776c",
  "race/ledger-once": "dd072de8",
  "race/ledger-delivered": "0c941b2d",
  "race/ledger-corrected": "99f94927",
  "race/ledger-ordered": "4c86d79f",
  "race/ledger-overtaken": "c85ec63e",
};

/**
 * Returns the revision that a share link into a race must have for its steps to apply: a digest of the race's
 * statements, or an empty string if those are still the original ones.
 */
export function getRaceRevision(run: string, { transactions, statements }: Race): string {
  const texts = [...new Set(statements.map(({ text }) => text))].sort();
  const hash = createHash("sha256").update(JSON.stringify([transactions, texts]));
  const digest = hash.digest("hex").slice(0, 8);
  return digest === originalDigests[run] ? "" : digest;
}
