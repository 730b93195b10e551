// Only the author knows whether a loser's result reports its conflict or hides a lost update. This note shows the
// result, and ends with the option that declares it.

import type { Note } from "../common/note.ts";
import type { Loser } from "../common/violation.ts";
import { type DeclaredConflicts, formatItem } from "./conflict-items.ts";

/** Returns the hint of a race that fails for an undeclared result. */
export function getLoserHint(
  losers: readonly Loser[],
  declared: DeclaredConflicts | undefined,
): readonly Note[] {
  const results = formatResults(losers.filter(({ item }) => item !== undefined));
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
