import { type FactEvent, isFact } from "../journal/build-postings.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { type Content, contentOf } from "./content.ts";
import { eventsOf } from "./entry-events.ts";
import type { RowProblem } from "./import-problem.ts";
import type { Entry } from "./splitwise-entry.ts";

/** One entry of a file, with the group's members in place of its columns. */
export type FileRow = {
  readonly row: number;
  /** The entry id that evenly's own table has. */
  readonly id: string | undefined;
  /** Its ids are placeholders. */
  readonly event: FactEvent;
  readonly content: Content;
};

/** The group, and its members in the order of the file's columns. */
export type Columns = {
  readonly group: string;
  readonly members: readonly { readonly id: string }[];
};

/** Converts a file's entries. A row with several transfers becomes one row for each. */
export function fileRows(
  entries: readonly Entry[],
  columns: Columns,
): Outcome<readonly FileRow[], readonly RowProblem[]> {
  const context = { ...columns, newId: () => columns.group };
  const rows: FileRow[] = [];
  const problems: RowProblem[] = [];
  for (const entry of entries) {
    const events = eventsOf(entry, { ...context, inTurns: true });
    if (!events.ok) {
      problems.push(events.problem);
      continue;
    }
    // An import without a ledger rounds fractional shares to exact amounts. Both forms are the same row.
    const exact = "shares" in entry ? eventsOf(entry, context) : undefined;
    const [rounded] = exact?.ok ? exact.value.filter(isFact).map(contentOf) : [];
    for (const event of events.value.filter(isFact)) {
      const content = contentOf(event);
      const moneyKeys = [...content.moneyKeys.slice(0, 1), ...(rounded?.moneyKeys ?? [])];
      rows.push({ row: entry.row, id: entry.id, event, content: { ...content, moneyKeys } });
    }
  }
  return problems.length > 0 ? refused(problems) : done(rows);
}
