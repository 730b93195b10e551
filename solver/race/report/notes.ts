import type { Race } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-walk.ts";
import { isListen } from "../file/statements.ts";
import { serialRule } from "../serial.ts";
import { isSqlState } from "../sql-state.ts";

/** Returns what a reader needs to know to interpret the counts of a result. */
export function getRaceNotes({ transactions, rules, levels, statements }: Race): readonly string[] {
  const outcomes = levels.flatMap((level) => level.outcomes);
  const isDecided = levels.every(({ orders }) => orders !== null);
  const notes = transactions
    .filter(
      (_, participantIndex) =>
        isDecided && outcomes.every(({ ends }) => isSqlState(ends[participantIndex] ?? "")),
    )
    .map((name) => `${name} fails in every interleaving.`);
  if (statements.some(({ text }) => isListen(text))) {
    notes.push("LISTEN is not explored: a race delivers no notifications.");
  }
  const levelNotes = levels.flatMap((level) => level.notes ?? []);
  const isApplication = outcomes.some(({ statuses }) => statuses !== undefined);
  const { clearest: simplestSchedule = [] } = outcomes.find(isBroken) ?? {};
  if (
    isApplication &&
    simplestSchedule.filter(
      (participantIndex, index) => participantIndex !== simplestSchedule[index - 1],
    ).length === transactions.length
  ) {
    notes.push(
      "The interleaving shown is serial, so this failure needs no concurrency. Check the setup and the rule.",
    );
  }
  // The query results of an application are not compared.
  if (
    !isApplication &&
    outcomes.some(({ broken }) => broken.some((rule) => rules[rule]?.name === serialRule))
  ) {
    notes.push(
      "Without a rule, every query result must match a serial order too. If only the final state matters, write a rule.",
    );
  }
  return [...new Set([...levelNotes, ...notes])];
}
