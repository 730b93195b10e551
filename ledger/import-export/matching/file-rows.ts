import { failure, type Result, success } from "@receipts/formats/result.ts";
import { createsPostings, type PostingEvent } from "../../journal/build-postings.ts";
import { type EntryContent, getEntryContent } from "../entry-content.ts";
import { entryToEvents } from "../entry-events.ts";
import type { ImportEntry } from "../import-entry.ts";
import type { RowProblem } from "../import-problem.ts";

/** One entry of an imported file, with the file's person columns resolved to the group's members. */
export type FileRow = {
  readonly row: number;
  /** The entry id, if the file is a table exported by evenly. */
  readonly id: string | undefined;
  /** The ids in this event are placeholders. */
  readonly event: PostingEvent;
  readonly content: EntryContent;
};

/** The group, and its members in the order of the file's columns. */
export type FileColumns = {
  readonly group: string;
  readonly members: readonly { readonly id: string }[];
};

/** Converts a file's entries. A row with several transfers becomes one row for each. */
export function toFileRows(
  entries: readonly ImportEntry[],
  columns: FileColumns,
): Result<readonly FileRow[], readonly RowProblem[]> {
  const context = { ...columns, newId: () => columns.group };
  const rows: FileRow[] = [];
  const problems: RowProblem[] = [];
  for (const entry of entries) {
    const events = entryToEvents(entry, { ...context, rotatesRemainders: true });
    if (!events.ok) {
      problems.push(events.error);
      continue;
    }
    // An import that only prints events rounds fractional shares to exact amounts, and those events may have been
    // applied to this ledger. The row therefore gets the keys of both its weighted and its rounded form.
    const exact = "shares" in entry ? entryToEvents(entry, context) : undefined;
    const [rounded] = exact?.ok ? exact.value.filter(createsPostings).map(getEntryContent) : [];
    for (const event of events.value.filter(createsPostings)) {
      const content = getEntryContent(event);
      const amountKeys = [...content.amountKeys.slice(0, 1), ...(rounded?.amountKeys ?? [])];
      rows.push({ row: entry.row, id: entry.id, event, content: { ...content, amountKeys } });
    }
  }
  return problems.length > 0 ? failure(problems) : success(rows);
}
