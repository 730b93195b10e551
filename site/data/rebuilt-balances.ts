import { getMemberName } from "@receipts/astro/views/book/ledger-text.ts";
import type { SnapshotGroup } from "@receipts/formats/ledger/snapshot.ts";
import type { Attributes } from "@receipts/markup/markup.ts";
import { formatSignedYen } from "../views/yen.ts";
import { failBuild } from "./fail-build.ts";
import { findGroup, loadRebuild, loadSnapshot } from "./ledger.ts";
import { createNumberMarker } from "./mark-numbers.ts";

/** The run that stores the trip's first bills, and the run that deletes and rebuilds the same ledger's balances. */
export const storedRun = "forgery/untouched";
export const rebuildRun = "ledger/rebuild-all";

type RebuiltBalance = {
  readonly member: string;
  readonly name: string;
  readonly minor: bigint;
  readonly text: string;
  /** The audit's marks for `text`, before the deletion and after the rebuild. */
  readonly storedMark: Attributes | undefined;
  readonly rebuiltMark: Attributes | undefined;
};

/** Loads the ledger and its balances in yen. Fails the build unless the rebuild restored each one from nothing. */
export function loadRebuiltBalances(): {
  readonly group: SnapshotGroup;
  readonly balances: readonly RebuiltBalance[];
} {
  const group = findGroup(loadSnapshot(storedRun), undefined);
  const { changed } = loadRebuild(rebuildRun);
  const bookMarker = createNumberMarker(storedRun, "evenly.book");
  const rebuildMarker = createNumberMarker(rebuildRun, "evenly.rebuild");
  const balances = group.balances.flatMap(({ member, currency, minor }, storedIndex) => {
    if (currency !== "JPY") return [];
    const index = changed.findIndex((row) => row.member === member && row.currency === currency);
    if (changed[index]?.before !== null || changed[index]?.after !== minor) {
      failBuild(undefined, `"${rebuildRun}" must restore every balance of "${storedRun}"`);
    }
    const text = formatSignedYen(minor);
    return {
      member,
      name: getMemberName(group, member),
      minor,
      text,
      storedMark: bookMarker.getMark(text, `/groups/0/balances/${storedIndex}`),
      rebuiltMark: rebuildMarker.getMark(text, `/changed/${index}/after`),
    };
  });
  return { group, balances };
}
