import { success } from "@receipts/formats/result.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { OperationResult } from "./base/result.ts";
import type { GroupHistory, HistoryStep } from "./log/history.ts";
import type { GroupWithMembers } from "./members/groups.ts";
import { type Absence, writeMembership } from "./members/membership.ts";
import type { FileListing, OutboxNote } from "./members/notes.ts";
import { setGroupName, setMemberName } from "./rename.ts";
import type { WriteContext } from "./write/record-entry.ts";

export function isRename(step: HistoryStep): boolean {
  return step.kind === "note" && step.note.type.endsWith(".renamed");
}

/**
 * Reverses the membership and name changes among these steps. Such changes are stored as notes, which are outbox
 * events that move no money. Returns the ids of the new notes.
 */
export async function undoNotes(
  context: WriteContext,
  history: GroupHistory,
  steps: readonly HistoryStep[],
): Promise<OperationResult<readonly string[]>> {
  const noteIds: string[] = [];
  for (const note of getNotes(steps).toReversed()) {
    const undone = await undoNote(context, history, note);
    if (!undone.ok) return undone;
    if (undone.value !== undefined) noteIds.push(undone.value);
  }
  return success(noteIds);
}

/** Describes the reversal of each membership and name change among these steps, and of an import without entries. */
export function describeUndoneNotes(
  steps: readonly HistoryStep[],
  group: GroupWithMembers,
): readonly string[] {
  const getName = (member: string) => group.members.find(({ id }) => id === member)?.name ?? member;
  return getNotes(steps).flatMap((note) => {
    switch (note.type) {
      case "member.added":
      case "member.returned":
        return [`Removed from ${group.name}: ${getName(note.member)}.`];
      case "member.left":
        return [`Rejoined ${group.name}: ${getName(note.member)}.`];
      case "member.renamed":
      case "group.renamed":
        return [`Renamed ${note.to} back to ${note.from}.`];
      case "file.imported":
        return steps.some(({ kind }) => kind === "entry")
          ? []
          : [describeUndoneImport(note.listing)];
      default:
        return [];
    }
  });
}

function describeUndoneImport(listing: FileListing | undefined): string {
  const kind = listing?.isDeclared ? "sheet" : "file";
  const source = listing?.name === undefined ? "a file" : `the ${kind} ${quoteInput(listing.name)}`;
  return `Undid the last import of ${source}. This changes no balance, only which rows belong to which file.`;
}

function getNotes(steps: readonly HistoryStep[]): readonly OutboxNote[] {
  return steps.flatMap((step) => (step.kind === "note" ? [step.note] : []));
}

async function undoNote(
  context: WriteContext,
  history: GroupHistory,
  note: OutboxNote,
): Promise<OperationResult<string | undefined>> {
  const { session, group, writeOptions, today } = context;
  const setMembership = async (member: string, absence: Absence | null) =>
    success(
      await writeMembership(session, { group: group.id, member, at: writeOptions.at }, absence),
    );
  const renaming: WriteContext = {
    ...context,
    createEventHeader: () => context.createEventHeader(`undo ${note.id}`),
  };
  switch (note.type) {
    case "member.added":
      return setMembership(note.member, { date: today, removed: true });
    case "member.left":
      return setMembership(note.member, null);
    case "member.returned":
      return setMembership(note.member, findPreviousAbsence(history, note) ?? { date: today });
    case "member.renamed":
      return setMemberName(renaming, { id: note.member, name: note.to }, note.from);
    case "group.renamed":
      return setGroupName(renaming, note.from);
    default:
      return success(undefined);
  }
}

/** Finds the member's last departure before the given return. */
function findPreviousAbsence(
  { steps }: GroupHistory,
  returnNote: Extract<OutboxNote, { readonly type: "member.returned" }>,
): Absence | undefined {
  const notes = getNotes(steps);
  return notes
    .slice(0, notes.indexOf(returnNote))
    .filter((note) => note.type === "member.left")
    .findLast(({ member }) => member === returnNote.member);
}
