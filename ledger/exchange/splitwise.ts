import type { Event, Events } from "@receipts/formats/ledger/events.ts";
import { labelSchema } from "@receipts/formats/ledger/events.ts";
import { sha256OfText } from "@receipts/formats/text/digest.ts";
import { seededBits, uuidv7Maker } from "../journal/uuidv7.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { eventsOf } from "./entry-events.ts";
import type { ImportProblem, RowProblem } from "./import-problem.ts";
import type { Hints } from "./read-splitwise.ts";
import { readSplitwise } from "./read-splitwise.ts";

/**
 * Turns an export into a file of events for a new group. Ids follow from `digest`, which is that of the file:
 * importing it again records nothing new.
 */
export async function importSplitwise(
  text: string,
  groupName: string,
  { digest, ...hints }: Hints & { readonly digest?: string } = {},
): Promise<Outcome<Events, ImportProblem>> {
  const read = readSplitwise(text, hints);
  if (!read.ok) return read;
  const { people, firstDay, entries } = read.value;
  const misnamed = nameProblem(groupName, people);
  if (misnamed !== undefined) return refused(misnamed);
  const seed = digest ?? (await sha256OfText(text));
  const bits = seededBits(seed);
  const idAt = (day: string) => uuidv7Maker(() => Date.parse(day), bits)();
  const first = firstDay ?? "2000-01-01";
  const members = people.map((name) => ({ id: idAt(first), name }));
  const group = idAt(first);
  const events: Event[] = [];
  const problems: RowProblem[] = [];
  for (const entry of entries) {
    const told = eventsOf(entry, { group, members, newId: () => idAt(entry.day) });
    if (told.ok) events.push(...told.value);
    else problems.push(told.problem);
  }
  if (problems.length > 0) return refused({ code: "rows", rows: problems });
  const groups = [{ id: group, name: groupName, members }];
  // Exchanges, which evenly's tables may have, need version 2.
  const isLater = events.some(({ type }) => type === "exchange.recorded");
  const schema = isLater ? "evenly.events/2" : "evenly.events/1";
  return done({ schema, replay: { seed }, groups, events });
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
