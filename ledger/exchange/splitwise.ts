import type { Event, Events } from "@receipts/formats/ledger/events.ts";
import { labelSchema } from "@receipts/formats/ledger/events.ts";
import { sha256OfText } from "@receipts/formats/text/digest.ts";
import { isFact } from "../journal/build-postings.ts";
import { seededBits, uuidv7Maker } from "../journal/uuidv7.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { type Content, contentOf } from "./content.ts";
import { eventsOf } from "./entry-events.ts";
import type { ImportProblem, RowProblem } from "./import-problem.ts";
import type { Export, Hints } from "./read-splitwise.ts";
import { readSplitwise } from "./read-splitwise.ts";
import { roundingEntries } from "./rounding.ts";
import type { Entry } from "./splitwise-entry.ts";

/** Parses an export and turns it into a file of events for a new group. */
export async function importSplitwise(
  text: string,
  groupName: string,
  hints: Hints = {},
): Promise<Outcome<Events, ImportProblem>> {
  const read = readSplitwise(text, hints);
  if (!read.ok) return read;
  const converted = eventsOfExport(read.value, groupName, await sha256OfText(text));
  return converted.ok ? done(converted.value.events) : converted;
}

/** `rounding` describes the events that offset the rounding of fractional amounts. */
type Converted = { readonly events: Events; readonly rounding: readonly Content[] };

/** Turns an export into events. Ids derive from `seed`, the file's digest, so applying them again adds nothing. */
export function eventsOfExport(
  file: Export,
  groupName: string,
  seed: string,
): Outcome<Converted, ImportProblem> {
  const { people, firstDay, entries } = file;
  const misnamed = nameProblem(groupName, people);
  if (misnamed !== undefined) return refused(misnamed);
  const bits = seededBits(seed);
  const idAt = (day: string) => uuidv7Maker(() => Date.parse(day), bits)();
  const first = firstDay ?? "2000-01-01";
  const members = people.map((name) => ({ id: idAt(first), name }));
  const group = idAt(first);
  const problems: RowProblem[] = [];
  const convert = (entry: Entry): readonly Event[] => {
    const told = eventsOf(entry, { group, members, newId: () => idAt(entry.day) });
    if (!told.ok) problems.push(told.problem);
    return told.ok ? told.value : [];
  };
  const rows = entries.flatMap(convert);
  const offsets = roundingEntries(file, rows.filter(isFact).map(contentOf), members).flatMap(
    convert,
  );
  const events = [...rows, ...offsets];
  if (problems.length > 0) return refused({ code: "rows", rows: problems });
  const groups = [{ id: group, name: groupName, members }];
  // Exchanges, which evenly's tables may have, need version 2.
  const isLater = events.some(({ type }) => type === "exchange.recorded");
  const schema = isLater ? "evenly.events/2" : "evenly.events/1";
  const rounding = offsets.filter(isFact).map(contentOf);
  return done({ events: { schema, replay: { seed }, groups, events }, rounding });
}

/** Returns a problem for an invalid or duplicate name. */
export function nameProblem(group: string, members: readonly string[]): ImportProblem | undefined {
  if (!isName(group)) return { code: "name", of: "group", name: group };
  const seen = new Set<string>();
  for (const name of members) {
    if (!isName(name)) return { code: "name", of: "member", name };
    if (seen.has(name)) return { code: "name_twice", name };
    seen.add(name);
  }
  return undefined;
}

function isName(text: string): boolean {
  return labelSchema.safeParse(text).success;
}
