import type { Event, EventsFile } from "@receipts/formats/ledger/events.ts";
import { labelSchema } from "@receipts/formats/ledger/events.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { createsPostings } from "../journal/build-postings.ts";
import { createUuidv7Generator, seededBits } from "../journal/uuidv7.ts";
import { checkNewName, checkNewNames } from "../operations/input/visible-text.ts";
import { type EntryContent, getEntryContent } from "./entry-content.ts";
import { entryToEvents } from "./entry-events.ts";
import type { ImportEntry } from "./import-entry.ts";
import type { ImportProblem, RowProblem } from "./import-problem.ts";
import type { ParsedExport } from "./parsed-export.ts";
import { buildRoundingEntries } from "./rounding.ts";
import { findUnreadColumns } from "./sheets/unread-columns.ts";

/**
 * The events of a converted export. `rounding` describes the extra entries that cancel out the errors from rounding
 * fractional amounts.
 */
type ConvertedExport = {
  readonly events: EventsFile;
  readonly rounding: readonly EntryContent[];
};

/**
 * Converts an export to events. Their ids are derived from `seed`, which is the file's digest, so applying the events
 * again adds nothing.
 */
export function exportToEvents(
  file: ParsedExport,
  groupName: string,
  seed: string,
): Result<ConvertedExport, ImportProblem> {
  const { people, firstDay, entries } = file;
  const nameError = findNameProblem(groupName, people);
  if (nameError !== undefined) return failure(nameError);
  const invalid = checkNewName(groupName, []) ?? checkNewNames(people, []);
  if (invalid?.ok === false) return failure({ code: "new_name", message: invalid.error.message });
  const randomBits = seededBits(seed);
  const createIdAt = (day: string) => createUuidv7Generator(() => Date.parse(day), randomBits)();
  const startDay = firstDay ?? "2000-01-01";
  const members = people.map((name) => ({ id: createIdAt(startDay), name }));
  const problem =
    file.sheet &&
    findUnreadColumns(
      file.sheet,
      people.map((name) => ({ id: name, name })),
    );
  if (problem !== undefined) return failure(problem);
  const group = createIdAt(startDay);
  const problems: RowProblem[] = [];
  const convert = (entry: ImportEntry): readonly Event[] => {
    const result = entryToEvents(entry, { group, members, newId: () => createIdAt(entry.day) });
    if (!result.ok) problems.push(result.error);
    return result.ok ? result.value : [];
  };
  const rowEvents = entries.flatMap(convert);
  const roundingEvents = buildRoundingEntries(
    file,
    rowEvents.filter(createsPostings).map(getEntryContent),
    members,
  ).flatMap(convert);
  const events = [...rowEvents, ...roundingEvents];
  if (problems.length > 0) return failure({ code: "rows", rows: problems });
  const groups = [{ id: group, name: groupName, members }];
  const rounding = roundingEvents.filter(createsPostings).map(getEntryContent);
  return success({
    events: { schema: "evenly.events/2", replay: { seed }, groups, events },
    rounding,
  });
}

/** Returns a problem for an invalid or duplicate name. */
export function findNameProblem(
  group: string,
  members: readonly string[],
): ImportProblem | undefined {
  if (!isValidName(group)) return { code: "name", owner: "group", name: group };
  const seenNames = new Set<string>();
  for (const name of members) {
    if (!isValidName(name)) return { code: "name", owner: "member", name };
    if (seenNames.has(name)) return { code: "duplicate_name", name };
    seenNames.add(name);
  }
  return undefined;
}

function isValidName(text: string): boolean {
  return labelSchema.safeParse(text).success;
}
