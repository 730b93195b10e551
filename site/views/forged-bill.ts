import type { SnapshotGroup } from "@receipts/formats/ledger/snapshot.ts";

/** Returns the index of the journal that the forgery runs change, which is the first one in yen, or -1. */
export function findForgedBillIndex({ journals }: SnapshotGroup): number {
  return journals.findIndex(({ postings }) => postings[0]?.currency === "JPY");
}
