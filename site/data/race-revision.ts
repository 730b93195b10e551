import { createHash } from "node:crypto";
import type { Race } from "@receipts/formats/solver/race.ts";
import { getOutgoingSteps } from "@receipts/formats/solver/race-graph.ts";

/** Returns the revision that a share link into a race must have for its steps to apply: a digest of its statements. */
export function getRaceRevision(race: Race): string {
  const hash = createHash("sha256").update(JSON.stringify(listPlacedStatements(race)));
  return hash.digest("hex").slice(0, 8);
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
