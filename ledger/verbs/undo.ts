import type { Event } from "@receipts/formats/ledger/events.ts";
import { failed } from "../api/result.ts";
import { subjectId } from "../delivery/event.ts";
import { done } from "../outcome.ts";
import type { Database, TransactionMode } from "../store/database.ts";
import type { EntrySelector, Result, WriteOptions, WriteResult } from "../types.ts";
import { findGroup } from "./groups.ts";
import { type EntryStep, type History, readHistory, type Step } from "./history.ts";
import { writeNote } from "./notes.ts";
import { findPast, type Past, unreadable } from "./past.ts";
import { previewing, type Summary } from "./preview.ts";
import { lockedContext, recordEvents, type WriteContext } from "./record-entry.ts";
import { currentOf, revise } from "./revise.ts";
import { isRename, undoNotes, undoneText } from "./undo-notes.ts";

/**
 * Undoes the last command that is still in effect, or only the given entry. The ledger is append-only, so this
 * records corrections, and a note that makes the next undo skip them.
 */
export async function undoCommandOrEntry(
  database: Database,
  selector: EntrySelector,
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  const attempt = (mode: TransactionMode) =>
    previewing(database, mode, writing, async (session, guessing) => {
      const group = await findGroup(session, selector.group, guessing);
      if (!group.ok) return group;
      const context = await lockedContext(session, group.value, { writing, guessing });
      return undoIn(context, selector.entry, mode);
    });
  const undone = await attempt("append");
  return !undone.ok && undone.problem.code === needsOwner ? attempt("owner") : undone;
}

/** Only the ledger's owner may update a name. */
const needsOwner = "needs_owner";

async function undoIn(
  context: WriteContext,
  entry: string | undefined,
  mode: TransactionMode,
): Promise<Result<Summary>> {
  const { session, group } = context;
  const history = await readHistory(session, group.id);
  const head = await context.fact("undo");
  const earlier = history.steps.find(({ id }) => id === head.id);
  if (earlier?.kind === "note" && earlier.note.type === "command.undone") {
    return repeated(context, history, earlier.note);
  }
  const chosen = await stepsToUndo(context, history, entry);
  if (!chosen.ok) return chosen;
  const steps = chosen.value;
  if (mode !== "owner" && steps.some(isRename)) return failed(needsOwner, "");
  const events = await entriesUndone(history, steps, context);
  const recorded = await recordEvents(context, events);
  if (!recorded.ok) return recorded;
  const notes = await undoNotes(context, history, steps);
  if (!notes.ok) return notes;
  // Undoing an undo by its entry number is a new command, which a later undo can reverse.
  if (steps.every(history.isInEffect)) {
    await writeNote(session, {
      type: "command.undone",
      ...head,
      undone: steps.map(({ id }) => id),
      events: [...events.map(({ id }) => id), ...notes.value],
    });
  }
  return done(withNotes(recorded.value, steps, context));
}

/** Returns the result of an undo that was already recorded with this seed. */
async function repeated(
  context: WriteContext,
  { steps }: History,
  note: { readonly undone: readonly string[]; readonly events: readonly string[] },
): Promise<Result<Summary>> {
  const [undone, written] = [new Set(note.undone), new Set(note.events)];
  const events = steps.flatMap((step) =>
    step.kind === "entry" && written.has(step.id) ? [step.event] : [],
  );
  const recorded = await recordEvents(context, events);
  if (!recorded.ok) return recorded;
  const undoneSteps = steps.filter(({ id }) => undone.has(id));
  return done(withNotes(recorded.value, undoneSteps, context));
}

function withNotes(summary: Summary, steps: readonly Step[], { group }: WriteContext): Summary {
  const lines = [summary.text, ...undoneText(steps, group)].filter((line) => line !== "");
  return { ...summary, text: lines.join("\n") || "Undid a command that changed no balance." };
}

async function stepsToUndo(
  context: WriteContext,
  history: History,
  entry: string | undefined,
): Promise<Result<readonly Step[]>> {
  if (entry === undefined) return lastCommand(history, context.group.name);
  const past = await findPast(context, entry);
  if (!past.ok) return past;
  // A title names the expense rather than one entry, so repeating the command goes further back.
  const thread = past.value.isByTitle ? history.threadOf(subjectId(past.value.event)) : undefined;
  const last = thread?.findLast(history.isInEffect);
  return last === undefined ? stepsOfEntry(history, past.value) : done([last]);
}

function lastCommand({ steps, isInEffect }: History, group: string): Result<readonly Step[]> {
  const inEffect = steps.filter(isInEffect);
  const last = inEffect.findLast(
    (step) => step.kind !== "note" || step.note.type !== "file.imported",
  );
  if (last === undefined) {
    const why = steps.length === 0 ? "has no entries yet" : "has nothing left to undo";
    return failed("no_entry", `${group} ${why}`);
  }
  const command = inEffect.filter((step) => step.command === last.command);
  const unknown = command.find((step) => step.kind === "unreadable");
  return unknown === undefined ? done(command) : unreadable(unknown.number);
}

/** Returns the steps that undo an entry: itself and, for an edited payment, the reversal before it. */
export function stepsOfEntry(
  history: History,
  { number, event }: Past,
): Result<readonly EntryStep[]> {
  const thread = history.threadOf(subjectId(event)) ?? [];
  const at = thread.findIndex(({ id }) => id === event.id);
  const [step, later] = thread.slice(at);
  if (step === undefined) throw new Error(`entry ${number} is missing from the history`);
  if (later !== undefined) {
    return failed("undone_already", `entry ${number} was already undone by entry ${later.number}`);
  }
  const before = thread[at - 1];
  const isEdit = before?.command === step.command && currentOf([before]) === undefined;
  return done(isEdit ? [before, step] : [step]);
}

/** Returns the events that put each affected thread back to its state before these steps, newest first. */
export async function entriesUndone(
  history: History,
  steps: readonly Step[],
  context: WriteContext,
): Promise<readonly Event[]> {
  const byThread = Map.groupBy(
    steps.filter((step) => step.kind === "entry"),
    ({ event }) => history.threadOf(subjectId(event)) ?? [],
  );
  const events: Event[] = [];
  for (const [thread, own] of [...byThread].toReversed()) {
    const first = thread.findIndex(({ id }) => id === own[0]?.id);
    events.push(...(await revise(thread, currentOf(thread.slice(0, first)), context)));
  }
  return events;
}
