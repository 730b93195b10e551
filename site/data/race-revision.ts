import { createHash } from "node:crypto";
import type { Race } from "@receipts/formats/solver/race.ts";
import { getOutgoingSteps } from "@receipts/formats/solver/race-graph.ts";

/** The digest of each race's statements while share links had no revision. Never edit this table. */
const originalDigests: Readonly<Record<string, string>> = {
  "race/last-ticket": "e135e041",
  "race/last-ticket-for-update": "c707708c",
  "race/last-ticket-conditional": "1113df5d",
  "race/doctors": "a9691375",
  "race/lost-update": "5a6d29c2",
  "race/voucher": "01fb1e00",
  "race/voucher-key": "01fb1e00",
  "race/outbox": "b34909a9",
  "race/transfer": "ef5ba7d5",
  "race/shop/last-ticket": "c058188e",
  "race/relay-by-number": "80729d42",
  "race/relay-by-xid": "151de641",
  "race/relay-below-watermark": "2c43c4d8",
  "race/relay-lock-first": "a7c44218",
  "race/g0": "6069bdda",
  "race/g1a": "16928f4b",
  "race/g1b": "2299956e",
  "race/g1c": "322388e5",
  "race/otv": "144b0a6d",
  "race/pmp": "632da0a0",
  "race/p2": "7feb3595",
  "race/p4": "bb5db2df",
  "race/g-single": "89b2bd51",
  "race/g2-item": "708629b2",
  "race/g2": "a8d1e262",
  "race/ledger-once": "b4a81576",
  "race/ledger-delivered": "925c840b",
  "race/ledger-corrected": "c0c295e7",
  "race/ledger-ordered": "30162446",
  "race/ledger-overtaken": "71a2f327",
};

/** The earlier revision of each digest whose statements were only rewritten, with the same steps and interleavings. */
const earlierRevisions: Readonly<Record<string, string>> = {
  "race/ledger-corrected 43a4f2e4": "bf746405",
  "race/ledger-delivered e3a30846": "dff39a8a",
  "race/ledger-joined 9ea382a9": "93c481b8",
  "race/ledger-once c742399a": "ec5c17cb",
  "race/ledger-ordered 9c236498": "a07ea250",
  "race/ledger-rebuilt ace1713a": "ef77f82f",
  "race/ledger-repaired 5fee6caa": "96bc93c2",
};

/**
 * Returns the revision that a share link into a race must have for its steps to apply: a digest of the race's
 * statements, or an empty string if those are still the original ones.
 */
export function getRaceRevision(run: string, race: Race): string {
  const hash = createHash("sha256").update(JSON.stringify(listPlacedStatements(race)));
  const digest = hash.digest("hex").slice(0, 8);
  if (digest === originalDigests[run]) return "";
  return earlierRevisions[`${run} ${digest}`] ?? digest;
}

/** Lists each statement with its transaction and its position there, which is what a step of a link selects. */
function listPlacedStatements(race: Race): readonly string[] {
  const placed = new Set<string>();
  const visited = new Set<string>();
  const visit = (node: number, positions: readonly number[]): void => {
    const key = `${node} ${positions.join()}`;
    if (visited.has(key)) return;
    visited.add(key);
    for (const { participantIndex: index, statement, nextNode } of getOutgoingSteps(race, node)) {
      const position = positions[index] ?? 0;
      placed.add(`${index} ${race.transactions[index]} ${position} ${statement.text}`);
      visit(nextNode, positions.with(index, position + 1));
    }
  };
  for (const { start } of race.levels) visit(start, Array(race.transactions.length).fill(0));
  return [...placed].sort();
}
