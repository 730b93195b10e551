import { failure, type Result, success } from "@receipts/formats/result.ts";
import { getEventMembers } from "../delivery/event.ts";
import { getActiveMembers } from "../operations/groups.ts";
import { readMembershipGaps } from "../operations/membership.ts";
import type { WriteContext } from "../operations/record-entry.ts";
import { isExpense } from "../operations/revise.ts";
import { describeLateArrivals } from "../operations/validation.ts";
import { billsToExport } from "./bills.ts";
import { getEntryContent, isSameContent } from "./entry-content.ts";
import type { ImportProblem } from "./import-problem.ts";
import type { Person } from "./match-people.ts";
import type { ParsedExport } from "./read-splitwise.ts";
import { normalizeLabel } from "./splitwise-labels.ts";
import type { StoredEntry } from "./stored-entries.ts";

/** A file with the member for each of its people. */
type MatchedFile = {
  readonly file: ParsedExport;
  readonly people: Person[];
  readonly warnings: readonly string[];
};

type SplitOptions = {
  /** The member for each of the file's people. In a sheet, these are the payers. */
  readonly people: Person[];
  readonly stored: readonly StoredEntry[];
  readonly aliases: ReadonlyMap<string, string>;
};

/**
 * Splits each row of a plain sheet as `add` does: among the members who had not left by its date. A row that was
 * imported before keeps its sharers, whoever has joined since. Other files are returned unchanged.
 */
export async function splitSheet(
  { session, group }: WriteContext,
  file: ParsedExport,
  { people: payers, stored, aliases }: SplitOptions,
): Promise<Result<MatchedFile, ImportProblem>> {
  if (file.sheet === undefined) return success({ file, people: payers, warnings: [] });
  const existing = group.members.filter(({ isRemoved }) => !isRemoved);
  const joining = payers.filter(({ id }) => existing.every((each) => each.id !== id));
  const payerIds = new Map(file.people.map((name, index) => [name, payers[index]?.id]));
  // A misspelled payer, or "both", would become a member who shares every row.
  const names = file.people
    .filter((name) => !aliases.has(name) && joining.some(({ id }) => id === payerIds.get(name)))
    .filter((name) => existing.length > 0 || /[,;&+/、]| and |^(?:both|all|everyone)$/i.test(name));
  if (names.length > 0) return failure({ code: "unknown_payers", names });
  const members = [...existing, ...joining.map((each) => ({ ...each, isRemoved: false }))];
  if (members.length < 2) return failure({ code: "single_payer" });
  const ids = members.map(({ id }) => id);
  const gaps = await readMembershipGaps(session, group.id, ids);
  const earlierSharers = getEarlierSharers(stored);
  const lateArrivals = new Set<string>();
  const getDefaultSharers = (day: string) => {
    const active = getActiveMembers({ ...group, members }, day);
    for (const arrival of describeLateArrivals({ ...group, members: active }, gaps, day))
      lateArrivals.add(arrival);
    return active.map(({ id }) => id);
  };
  // Two members can have the same name, so the bills refer to them by id.
  const toPart = (id = "") => ({ name: id, weight: 1n });
  const bills = file.sheet.map((bill) => ({
    ...bill,
    payers: bill.payers.map(({ name }) => toPart(payerIds.get(name))),
    sharers: (earlierSharers.get(getRowKey(bill)) ?? getDefaultSharers(bill.day)).map(toPart),
  }));
  const split = billsToExport(bills.map(success), ids);
  if (!split.ok) return split;
  // A sheet states no balances that a rounding entry would have to match.
  const sums = split.value.sums.map((each) => ({ ...each, fractionalRows: [] }));
  return success({
    file: { ...file, people: members.map(({ name }) => name), entries: split.value.entries, sums },
    people: members.map(({ id, name }) => ({ id, name })),
    warnings: [...lateArrivals].map(
      (arrival) =>
        `${arrival}, but shares earlier rows: to leave them out, use \`evenly edit ENTRY --for NAMES\``,
    ),
  });
}

/** Returns the members among whom each expense was split when it was last imported, by `getRowKey`. */
function getEarlierSharers(stored: readonly StoredEntry[]): ReadonlyMap<string, readonly string[]> {
  const sharers = new Map<string, readonly string[]>();
  for (const { isImported, thread, versions } of stored) {
    const [imported] = versions;
    if (!isImported || imported === undefined) continue;
    const expense = thread
      .map(({ event }) => event)
      .filter(isExpense)
      .find((event) => isSameContent(getEntryContent(event), imported));
    if (expense !== undefined)
      sharers.set(getRowKey(imported), getEventMembers({ ...expense, paidBy: [] }));
  }
  return sharers;
}

function getRowKey({ day, title }: { readonly day: string; readonly title: string }): string {
  return `${day} ${normalizeLabel(title)}`;
}
