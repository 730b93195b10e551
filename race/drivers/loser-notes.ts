// Only the author knows whether a loser's result reports its conflict or hides a lost update. These notes show the
// result, and end with the option that declares it.

import type { Note } from "../common/note.ts";
import type { Loser } from "../common/violation.ts";
import { type DeclaredConflicts, formatItem } from "./conflict-items.ts";

/** Returns the warning of a race that passes, if it has excused a loser. */
export function getLoserWarning(found: readonly Loser[]): readonly Note[] {
  const losers = found.filter(({ excuse }) => excuse !== undefined);
  if (losers.length === 0) return [];
  const backedOut = formatResults(losers.filter(({ excuse }) => excuse === "backed_out"));
  const similar = formatResults(losers.filter(({ excuse }) => excuse === "similar_error"));
  const sentences = [
    backedOut &&
      `a call backs out, and its update is not saved: ${backedOut}. Unless that tells its caller about the conflict, this is a lost update.`,
    similar &&
      `a call's error differs from that of a serial order in a number, a status or a code: ${similar}.`,
  ].filter(Boolean);
  const advice = losers.every(({ item }) => item !== undefined)
    ? `If it is an intended conflict, pass this option:${formatOption([], losers)}`
    : "If it is an intended conflict, give it a result that no success has, and list that in conflicts.";
  const message = `WARNING: in some interleavings, ${sentences.join(" In others, ")} With conflicts: [], this fails the test. ${advice}`;
  return [{ code: "loser", message }];
}

/** Returns the hint of a race that fails for an undeclared result. Its option also covers the losers that were excused. */
export function getLoserHint(
  losers: readonly Loser[],
  declared: DeclaredConflicts | undefined,
): readonly Note[] {
  const results = formatResults(
    losers.filter(({ excuse, item }) => excuse === undefined && item !== undefined),
  );
  if (results === "") return [];
  const message = `In some interleavings, ${results}. If that is an intended conflict, as in optimistic locking, pass this option:${formatOption(declared?.items ?? [], losers)}`;
  return [{ code: "loser", message }];
}

/** Results that differ only in times and tokens appear once. */
function formatResults(losers: readonly Loser[]): string {
  const toKey = (text: string) =>
    text.replace(/[\w:.+/-]{8,}/g, (word) => (/\d/.test(word) ? "#" : word));
  return [...new Map(losers.map(({ result }) => [toKey(result), result])).values()]
    .sort()
    .join("; ");
}

function formatOption(declared: readonly unknown[], losers: readonly Loser[]): string {
  const added = losers.flatMap(({ item }) => item ?? []).sort();
  return `\n  conflicts: [${[...new Set([...declared.map(formatItem), ...added])].join(", ")}]`;
}
