import { type Markup, element as markup } from "../../markup/markup.ts";
import { cell, columnHead, numberCell, row, table } from "../../views/table.ts";
import { element, fill } from "../widget/elements.ts";
import { balanceTable, linkedJournals } from "./book-tables.ts";
import { scroller, tablePart } from "./layout.ts";
import type { LedgerState, View } from "./state.ts";
import { words } from "./words.ts";

/** Creates the balances, journals, outbox and feed, which redraw after each change. */
export function ledgerView(page: LedgerState): HTMLElement {
  const balances = element("div", "scroll");
  const journals = scroller(words.journals, "journal-list");
  const outbox = scroller(words.outbox, "outbox-list");
  const behind = element("p", "soft");
  const feed = scroller(words.feed, "feed-list");
  page.onView((view, fresh) => {
    const group = page.group();
    fill(balances, balanceTable(view.book, group));
    fill(journals, linkedJournals(view.book, group, fresh));
    fill(outbox, outboxTable(view));
    const { undelivered, waiting, parked, oldestRunning } = view.status;
    behind.textContent = `${words.behind(undelivered, waiting, parked)} ${words.watermark(oldestRunning)}`;
    feed.replaceChildren(feedList(view));
    for (const list of [journals, outbox, feed]) list.scrollTop = list.scrollHeight;
  });
  return element(
    "div",
    "ledger-now",
    element("h3", "", words.ledger),
    tablePart(words.balances, balances),
    tablePart(words.journals, journals),
    tablePart(words.feed, feed),
    tablePart(words.outbox, behind, outbox),
  );
}

function outboxTable({ outbox }: View): Markup {
  const head = [words.event, words.transaction, words.state, words.keys].map(columnHead);
  const code = (text: string) => markup("code", {}, text);
  const rows = outbox.map(({ type, transaction, state, journals }) => {
    const keys = journals.map((key) => [code(key), " "]);
    return row(cell(code(type)), numberCell(transaction), cell(words.states[state]), cell(keys));
  });
  return table({ class: "outbox", label: words.outbox, head, rows });
}

function feedList({ feed }: View): HTMLElement {
  const entries = feed.groups.flatMap((group) => group.entries);
  return element("ol", "feed", ...entries.map(({ text }) => element("li", "", text)));
}
