import { getNoteText, type Note } from "../../common/note.ts";
import { isSqlState } from "../../database/sql-state.ts";
import { describeStatement } from "../../sql/describe.ts";
import type { RaceResult } from "../race-result.ts";

/** Returns the notes that are printed with a race result to help the reader interpret its counts. */
export function getRaceNotes({
  transactions,
  rules,
  levels,
  statements,
}: RaceResult): readonly string[] {
  const outcomes = levels.flatMap((level) => level.outcomes);
  const isDecided = levels.every(({ orders: interleavingCount }) => interleavingCount !== null);
  const notes = transactions
    .filter(
      (_, participantIndex) =>
        isDecided &&
        outcomes.every(({ ends: finalStatuses }) =>
          isSqlState(finalStatuses[participantIndex] ?? ""),
        ),
    )
    .map((name) => `${name} fails in every interleaving.`);
  if (statements.some(({ text }) => describeStatement(text).commands.includes("listen"))) {
    notes.push("LISTEN is not explored: a race delivers no notifications.");
  }
  const levelNotes = levels.flatMap((level) => level.notes ?? []);
  const isApplication = outcomes.some(({ statuses }) => statuses !== undefined);
  // This note does not apply to an application, whose query results are not compared with serial orders.
  if (
    !isApplication &&
    outcomes.some(({ broken }) => broken.some((rule) => rules[rule]?.builtIn === "serial"))
  ) {
    notes.push(
      "Without a rule, each call's return value, or else its query results, must match a serial order too. If only the final state matters, write a rule.",
    );
  }
  return [...new Set([...levelNotes, ...notes])];
}

export function renderNotes(notes: readonly Note[]): string {
  return notes.length === 0
    ? ""
    : `\n${notes.map((note) => `Note: ${getNoteText(note)}\n`).join("")}`;
}
