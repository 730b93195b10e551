import { type Markup, element as markup } from "@receipts/markup/markup.ts";
import {
  cell,
  columnHead,
  numberCell,
  row,
  scrollAttributes,
  table,
} from "@receipts/markup/table.ts";
import { element, setContent } from "../widget/elements.ts";
import { createScrollBox, createTableSection } from "./layout.ts";
import { messages } from "./messages.ts";
import { renderBalanceTable, renderLinkedJournals } from "./snapshot-tables.ts";
import type { LedgerState, LiveLedgerView } from "./state.ts";

/** Creates the views of the balances, journals, outbox and activity feed, which are redrawn after each change. */
export function createLedgerView(page: LedgerState): Record<"ledger" | "events", HTMLElement> {
  const balances = element("div", scrollAttributes(messages.balances, "scroll"));
  const journals = createScrollBox(messages.journals, "journal-list");
  const outbox = createScrollBox(messages.outbox, "outbox-list");
  const relayStatus = element("p", "soft");
  const feed = createScrollBox(messages.feed, "feed-list");
  page.onView((view, newJournals) => {
    // `view.book` is the snapshot of the ledger.
    const group = page.group();
    setContent(balances, renderBalanceTable(view.snapshot, group));
    setContent(journals, renderLinkedJournals(view.snapshot, group, newJournals));
    setContent(outbox, renderOutboxTable(view));
    const { undelivered, waiting, parked, oldestRunning } = view.status;
    relayStatus.textContent = `${messages.backlog(undelivered, waiting, parked)} ${messages.watermark(oldestRunning)}`;
    feed.replaceChildren(createFeedList(view));
    for (const list of [journals, outbox, feed]) list.scrollTop = list.scrollHeight;
  });
  const ledger = element(
    "div",
    "ledger-now",
    element("h3", "", messages.ledger),
    element("div", "current-balances", createTableSection(messages.balances, balances)),
    createTableSection(messages.journals, journals),
  );
  const events = element(
    "div",
    "",
    createTableSection(messages.feed, feed),
    createTableSection(messages.outbox, relayStatus, outbox),
  );
  return { ledger, events };
}

function renderOutboxTable({ outbox }: LiveLedgerView): Markup {
  const head = [messages.event, messages.transaction, messages.state, messages.journalsColumn].map(
    columnHead,
  );
  const code = (text: string) => markup("code", {}, text);
  const rows = outbox.map(({ type, transaction, state, journals }) => {
    const keys = journals.map((key) => [code(key), " "]);
    return row(cell(code(type)), numberCell(transaction), cell(messages.states[state]), cell(keys));
  });
  return table({ class: "outbox", label: messages.outbox, head, rows });
}

function createFeedList({ feed }: LiveLedgerView): HTMLElement {
  const entries = feed.groups.flatMap((group) => group.entries);
  return element("ol", "feed", ...entries.map(({ text }) => element("li", "", text)));
}
