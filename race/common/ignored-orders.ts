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

/** Returns the notes that name the assumptions of a race, and one that suggests further ones. */
export function getOrderNotes(
  ignored: readonly IgnoredOrder[],
  suggested: readonly IgnoredOrder[],
): readonly Note[] {
  const assumptions = ignorableOrders
    .filter((order) => ignored.includes(order))
    .map((order): Note => ({ code: `ignored_${order}`, message: assumptionNotes[order] }));
  const further = ignorableOrders.filter(
    (order) => suggested.includes(order) && !ignored.includes(order),
  );
  if (further.length === 0) return assumptions;
  // One order alone may leave the race too large, so the advice has all of them.
  const all = [...ignored, ...further];
  const flags = all.map((order) => `--ignore-order ${order}`).join(" ");
  const option = all.map((order) => `"${order}"`).join(", ");
  return [
    ...assumptions,
    `Some steps conflict only because they decide the order of ${formatSubjects(further)}. If nothing depends on that order, run fewer interleavings with ${flags} or the option ignoreOrder: [${option}].`,
  ];
}

/** Returns the clause of a verdict that names the assumptions in a level's notes, or "" if there are none. */
export function formatAssumptions(notes: readonly CodedNote[] = []): string {
  const assumed = ignorableOrders.filter((order) =>
    notes.some(({ code }) => code === `ignored_${order}`),
  );
  if (assumed.length === 0) return "";
  return `, assuming that the order of ${formatSubjects(assumed)} does not matter`;
}

function formatSubjects(orders: readonly IgnoredOrder[]): string {
  return orders.map((order) => subjects[order]).join(" and ");
}
