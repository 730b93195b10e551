import { done } from "../outcome.ts";
import type { Result } from "../types.ts";
import type { KnownGroup } from "./groups.ts";
import type { History, Step } from "./history.ts";
import { type Absence, writeMembership } from "./membership.ts";
import type { Note } from "./notes.ts";
import type { WriteContext } from "./record-entry.ts";
import { setGroupName, setMemberName } from "./rename.ts";

export function isRename(step: Step): boolean {
  return step.kind === "note" && step.note.type.endsWith(".renamed");
}

/** Reverses the membership and name changes among these steps. Returns the ids of the notes that it wrote. */
export async function undoNotes(
  context: WriteContext,
  history: History,
  steps: readonly Step[],
): Promise<Result<readonly string[]>> {
  const written: string[] = [];
  for (const note of notesAmong(steps).toReversed()) {
    const undone = await undoNote(context, history, note);
    if (!undone.ok) return undone;
    if (undone.value !== undefined) written.push(undone.value);
  }
  return done(written);
}

/** Describes the reversal of each membership and name change among these steps. */
export function undoneText(steps: readonly Step[], group: KnownGroup): readonly string[] {
  const nameOf = (member: string) => group.members.find(({ id }) => id === member)?.name ?? member;
  return notesAmong(steps).flatMap((note) => {
    switch (note.type) {
      case "member.added":
      case "member.returned":
        return [`Removed from ${group.name}: ${nameOf(note.member)}.`];
      case "member.left":
        return [`Rejoined ${group.name}: ${nameOf(note.member)}.`];
      case "member.renamed":
      case "group.renamed":
        return [`Renamed ${note.to} back to ${note.from}.`];
      default:
        return [];
    }
  });
}

function notesAmong(steps: readonly Step[]): readonly Note[] {
  return steps.flatMap((step) => (step.kind === "note" ? [step.note] : []));
}

async function undoNote(
  context: WriteContext,
  history: History,
  note: Note,
): Promise<Result<string | undefined>> {
  const { session, group, writing, today } = context;
  const change = async (member: string, absence: Absence | null) =>
    done(await writeMembership(session, { group: group.id, member, at: writing.at }, absence));
  switch (note.type) {
    case "member.added":
      return change(note.member, { date: today, removed: true });
    case "member.left":
      return change(note.member, null);
    case "member.returned":
      return change(note.member, absenceBefore(history, note) ?? { date: today });
    case "member.renamed":
      return setMemberName(context, { id: note.member, name: note.to }, note.from);
    case "group.renamed":
      return setGroupName(context, note.from);
    default:
      return done(undefined);
  }
}

/** Finds the absence that a member's return ended. */
function absenceBefore(
  { steps }: History,
  returned: Extract<Note, { readonly type: "member.returned" }>,
): Absence | undefined {
  const notes = notesAmong(steps);
  return notes
    .slice(0, notes.indexOf(returned))
    .filter((note) => note.type === "member.left")
    .findLast(({ member }) => member === returned.member);
}
