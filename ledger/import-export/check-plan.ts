import { checkNewNames, isVisible } from "../operations/input/visible-text.ts";
import { checkNewGroupName } from "../operations/members/groups.ts";
import type { WriteContext } from "../operations/write/record-entry.ts";
import type { EntryContent } from "./entry-content.ts";
import type { ImportProblem } from "./import-problem.ts";
import type { ImportPlan } from "./plan-import.ts";
import { findMarkedRows } from "./sheets/marked-rows.ts";
import type { MatchedFile } from "./sheets/split-sheet.ts";

/** Checks what an import is about to add. Rows and names that the group already has are not checked again. */
export async function checkPlan(
  { session, group }: WriteContext,
  { split, plan }: { readonly split: MatchedFile; readonly plan: ImportPlan },
  expenseRows: readonly number[],
): Promise<ImportProblem | undefined> {
  const { file, people, notes } = split;
  const joining = people.filter(({ id }) => group.members.every((each) => each.id !== id));
  const invalid =
    (group.members.length === 0
      ? await checkNewGroupName(session, group.name, group.id)
      : undefined) ??
    checkNewNames(
      joining.map(({ name }) => name),
      group.members.filter(({ isRemoved }) => !isRemoved),
    );
  if (invalid?.ok === false) return { code: "new_name", message: invalid.error.message };
  const retitled = plan.corrected.filter(({ before, after }) => before.title !== after.title);
  const written = new Set([...plan.addedRows, ...retitled.map(({ row }) => row)]);
  const untitled = file.entries.filter(
    (entry) => entry.kind === "expense" && written.has(entry.row) && !isVisible(entry.title),
  );
  if (untitled.length > 0)
    return { code: "rows", rows: untitled.map(({ row }) => ({ row, code: "title" })) };
  const isWritten = (row: number) => written.has(row) && !expenseRows.includes(row);
  return findMarkedRows([...(file.notes ?? []), ...notes], isWritten) ?? findLateRows(split, plan);
}

/** Finds the new and corrected rows that a member would share from before they joined, without being named. */
function findLateRows({ lateArrivals }: MatchedFile, plan: ImportPlan): ImportProblem | undefined {
  const getArrivals = (row: number) => lateArrivals?.get(row) ?? [];
  const involves = ({ nets }: EntryContent, member: string) =>
    nets.some((net) => net.member === member);
  const late = [
    ...plan.addedRows.map((row) => ({ row, arrival: getArrivals(row)[0] })),
    // A correction usually keeps the entry's sharers.
    ...plan.corrected.map(({ row, before, after }) => ({
      row,
      arrival: getArrivals(row).find(
        ({ member }) => involves(after, member) && !involves(before, member),
      ),
    })),
  ]
    .filter(({ arrival }) => arrival !== undefined)
    .sort((one, other) => one.row - other.row);
  const arrival = late[0]?.arrival?.text;
  if (arrival === undefined) return undefined;
  return { code: "late_member", arrival, rows: late.map(({ row }) => row) };
}
