import { decodeLedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import { element } from "../widget/elements.ts";
import { createScrollBox, createTableSection } from "./layout.ts";
import { messages } from "./messages.ts";
import { renderBalanceTable, renderLinkedJournals } from "./snapshot-tables.ts";

/** Renders the published ledger, which is shown while the database starts. */
export function renderPublishedSnapshot(text: string): HTMLElement {
  const snapshot = decodeLedgerSnapshot(text);
  const [group] = snapshot.groups;
  if (group === undefined) throw new Error("the published book has no group");
  return element(
    "div",
    "published-book",
    element("p", "soft", messages.publishedPreview),
    createTableSection(
      messages.balances,
      element("div", "scroll", renderBalanceTable(snapshot, group)),
    ),
    createTableSection(
      messages.journals,
      createScrollBox(messages.journals, "journal-list", renderLinkedJournals(snapshot, group)),
    ),
  );
}
