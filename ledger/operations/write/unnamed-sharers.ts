import { joinWithAnd } from "@receipts/formats/text/join-with-and.ts";
import { apiFailure, type OperationResult } from "../base/result.ts";
import type { NamedEntity } from "../input/find-name.ts";
import { type EntryContext, formatOption } from "./record-entry.ts";

type ArrivalContext = Pick<EntryContext, "today" | "writeOptions"> & {
  readonly group: Pick<EntryContext["group"], "name" | "gaps">;
};

/** `text` says who was added, and when. */
export type LateArrival = { readonly member: string; readonly text: string };

/** Rejects an expense whose sharers the user has not named, if one of them was added after its date. */
export function checkUnnamedSharers(
  sharers: readonly NamedEntity[],
  date: string,
  context: EntryContext,
): OperationResult<never> | undefined {
  const arrivals = findLateArrivals(context, sharers, date);
  if (arrivals.length === 0) return undefined;
  return apiFailure(
    "late_member",
    `${joinWithAnd(arrivals.map(({ text }) => text))}, after this expense of ${date}: name its sharers with ${formatOption("for", context)}`,
  );
}

/** Finds the sharers of an expense who were added after its date. */
export function findLateArrivals(
  { group: { name: group, gaps }, today, writeOptions }: ArrivalContext,
  sharers: readonly NamedEntity[],
  date: string,
): readonly LateArrival[] {
  // In the time zone of the call that added a member, it may already have been this call's tomorrow.
  const isToday = date >= (writeOptions.localDay ?? today);
  const hasArrived = (at: string) => isToday && Date.parse(at) <= Date.parse(writeOptions.at);
  return sharers.flatMap(({ id, name }) => {
    const gap = gaps.find(
      ({ member, left, added, at }) =>
        member === id && left <= date && date < added && !hasArrived(at),
    );
    return gap ? [{ member: id, text: `${name} was added to ${group} on ${gap.added}` }] : [];
  });
}
