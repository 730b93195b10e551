import type { Race } from "@receipts/formats/solver/race.ts";
import { RaceProblem } from "../../common/problem.ts";
import { formatSqlState } from "../../result/text/format.ts";
import { controlsTransaction } from "../../sql/command.ts";
import type { FileTransaction } from "./race-file.ts";

/**
 * Throws if no transaction commits in any interleaving, because the rules would then check only the data from the
 * setup.
 */
export function assertSomethingCommits(
  transactions: readonly FileTransaction[],
  { levels }: Race,
): void {
  if (levels.some(({ orders: interleavingCount }) => interleavingCount === null)) return;
  const outcomes = levels.flatMap((level) => level.outcomes);
  const reasons = transactions.map((transaction, participantIndex) => {
    const finalStatuses = outcomes.map((outcome) => outcome.ends[participantIndex] ?? "");
    if (finalStatuses.includes("waits")) return undefined;
    if (!finalStatuses.includes("ok"))
      return `${transaction.name} ${formatSqlState(finalStatuses[0] ?? "")}`;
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
  for (const { command } of statements) {
    if (command === "commit" || (!controlsTransaction(command) && !isOpen)) return true;
    if (controlsTransaction(command)) isOpen = command === "begin";
  }
  return false;
}
