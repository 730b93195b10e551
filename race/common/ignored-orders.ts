import type { CodedNote, Note } from "./note.ts";

/** The orders that a user may declare irrelevant: that of the rows in an unsorted result, and that of generated ids. */
export const ignorableOrders = ["rows", "ids"] as const;

export type IgnoredOrder = (typeof ignorableOrders)[number];

const subjects: Readonly<Record<IgnoredOrder, string>> = {
  rows: "unsorted rows",
  ids: "generated ids",
};

const assumptionNotes: Readonly<Record<IgnoredOrder, string>> = {
  rows: "Assumed: neither the calls nor the rules depend on the order of unsorted rows.",
  ids: "Assumed: neither the calls nor the rules depend on the order of generated ids. Each call drew its ids from a range of its own.",
};

/** Returns the notes that name the assumptions of a race, and those that suggest further ones. */
export function getOrderNotes(
  ignored: readonly IgnoredOrder[],
  suggested: readonly IgnoredOrder[],
): readonly Note[] {
  return ignorableOrders.flatMap<Note>((order) => {
    if (ignored.includes(order))
      return { code: `ignored_${order}`, message: assumptionNotes[order] };
    if (!suggested.includes(order)) return [];
    return `Some steps conflict only because they decide the order of ${subjects[order]}. If nothing depends on that order, run fewer interleavings with --ignore-order ${order} or the option ignoreOrder: ["${order}"].`;
  });
}

/** Returns the clause of a verdict that names the assumptions in a level's notes, or "" if there are none. */
export function formatAssumptions(notes: readonly CodedNote[] = []): string {
  const assumed = ignorableOrders.filter((order) =>
    notes.some(({ code }) => code === `ignored_${order}`),
  );
  if (assumed.length === 0) return "";
  return `, assuming that the order of ${assumed.map((order) => subjects[order]).join(" and ")} does not matter`;
}
