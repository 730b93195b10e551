import { isFact } from "../journal/build-postings.ts";
import { done } from "../outcome.ts";
import type { Database } from "../store/database.ts";
import type { EntrySelector, Result, WriteOptions, WriteResult } from "../types.ts";
import { readHistory } from "./history.ts";
import { findPast } from "./past.ts";
import { recordEntry } from "./record-entry.ts";
import { reversalOf } from "./revise.ts";
import { entriesUndone, stepsOfEntry } from "./undo.ts";

/** Reverses an entry, whatever it has been changed to. Deleting a reversal restores what it reversed. */
export function deleteEntry(
  database: Database,
  { group, entry }: EntrySelector & { readonly entry: string },
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  return recordEntry(database, group, writing, async (context) => {
    const past = await findPast(context, entry);
    if (!past.ok) return past;
    const { event } = past.value;
    if (isFact(event)) return done([reversalOf(event, await context.fact("correction"))]);
    const history = await readHistory(context.session, context.group.id);
    const steps = stepsOfEntry(history, past.value);
    return steps.ok ? done(await entriesUndone(history, steps.value, context)) : steps;
  });
}
