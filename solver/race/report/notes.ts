import type { Race } from "@receipts/formats/solver/race.ts";
import { isListen } from "../file/statements.ts";
import { serialRule } from "../serial.ts";
import { isSqlState } from "../sql-state.ts";

/** The start of the note that lists the HTTP statuses and exit codes of an application's calls. */
export const statusesNote = "The calls ended with";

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
  const own = levels.flatMap((level) => level.notes ?? []);
  // The query results of an application are not compared.
  const isApplication = own.some((note) => note.startsWith(statusesNote));
  if (
    !isApplication &&
    outcomes.some(({ broken }) => broken.some((rule) => rules[rule]?.name === serialRule))
  ) {
    notes.push(
      "Without a rule, every query result must match a serial order too. If only the final state matters, write a rule.",
    );
  }
  return [...new Set([...own, ...notes])];
}
