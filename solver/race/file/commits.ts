import type { Race } from "@receipts/formats/solver/race.ts";
import { RaceProblem } from "../problem.ts";
import { formatSqlState } from "../report/format.ts";
import type { FileTransaction } from "./race-file.ts";
import { getTransactionControl } from "./statements.ts";

/** Throws when no transaction commits in any interleaving, since the rules then check only the setup. */
export function assertSomethingCommits(
  transactions: readonly FileTransaction[],
  { levels }: Race,
): void {
  if (levels.some(({ orders }) => orders === null)) return;
  const outcomes = levels.flatMap((level) => level.outcomes);
  const reasons = transactions.map((transaction, participantIndex) => {
    const ends = outcomes.map((outcome) => outcome.ends[participantIndex] ?? "");
    if (ends.includes("waits")) return undefined;
    if (!ends.includes("ok")) return `${transaction.name} ${formatSqlState(ends[0] ?? "")}`;
    return canCommit(transaction) ? undefined : `${transaction.name} rolled back`;
  });
  if (reasons.includes(undefined)) return;
  throw new RaceProblem(
    `no transaction commits in any interleaving, so nothing was tested (${reasons.join("; ")})`,
    transactions[0]?.line,
  );
}

/** Returns whether a transaction has a commit, or a statement outside a transaction block. */
function canCommit({ statements }: FileTransaction): boolean {
  let isOpen = false;
  for (const control of statements.map(getTransactionControl)) {
    if (control === "commit" || (control === undefined && !isOpen)) return true;
    if (control !== undefined) isOpen = control === "begin";
  }
  return false;
}
