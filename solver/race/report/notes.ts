import type { Race } from "@receipts/formats/solver/race.ts";
import { isListen } from "../file/statements.ts";
import { serialRule } from "../serial.ts";
import { isSqlState } from "../sql-state.ts";

/** Returns what a reader needs to know to interpret the counts of a result. */
export function notesOf({ transactions, rules, levels, statements }: Race): readonly string[] {
  const outcomes = levels.flatMap((level) => level.outcomes);
  const isDecided = levels.every(({ orders }) => orders !== null);
  const notes = transactions
    .filter((_, who) => isDecided && outcomes.every(({ ends }) => isSqlState(ends[who] ?? "")))
    .map((name) => `${name} fails in every interleaving.`);
  if (statements.some(({ text }) => isListen(text))) {
    notes.push("LISTEN is not explored: a race delivers no notifications.");
  }
  if (outcomes.some(({ broken }) => broken.some((rule) => rules[rule]?.name === serialRule))) {
    notes.push(
      "Without a rule, every query result must match a serial order too. If only the final state matters, write a rule.",
    );
  }
  return [...new Set([...levels.flatMap((level) => level.notes ?? []), ...notes])];
}
