import { decodeBook } from "@receipts/formats/ledger/book.ts";
import { element } from "../widget/elements.ts";
import { balanceTable, linkedJournals } from "./book-tables.ts";
import { scroller, tablePart } from "./layout.ts";
import { words } from "./words.ts";

/** Renders the published ledger, to read while the database starts. */
export function publishedBook(text: string): HTMLElement {
  const book = decodeBook(text);
  const [group] = book.groups;
  if (group === undefined) throw new Error("the published book has no group");
  return element(
    "div",
    "published-book",
    element("p", "soft", words.published),
    tablePart(words.balances, element("div", "scroll", balanceTable(book, group))),
    tablePart(
      words.journals,
      scroller(words.journals, "journal-list", linkedJournals(book, group)),
    ),
  );
}
