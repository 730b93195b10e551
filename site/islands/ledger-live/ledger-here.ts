import { ledgerFiles } from "receipts:database-files";
import { openWords } from "../../i18n/open-words.ts";
import { openPanel } from "../database/open-panel.ts";
import { defineWidget, pageLanguage } from "../widget/define.ts";
import { element, fill, line } from "../widget/elements.ts";
import { fetchText } from "../widget/load.ts";
import { keptActions } from "./actions.ts";

/**
 * `<ledger-live data-book="…">` opens that book's ledger on PostgreSQL in this tab. It loads nothing until
 * the reader presses the button, and shows the published book during the wait.
 */
defineWidget("ledger-live", (host) => {
  const words = openWords[pageLanguage];
  const published = element("div", "");
  const showBook = async (deployed: Promise<string | undefined>) => {
    const { publishedBook } = await import("./published-book.ts");
    const text = await deployed;
    if (text !== undefined) fill(published, publishedBook(text));
  };
  const panel = openPanel(ledgerFiles, words.open, async (opening) => {
    const deployed = fetchText(host.dataset["book"] ?? "").catch(() => undefined);
    const { openSession } = await import("./session.ts");
    // The book only fills the wait, so a failure to show it must not stop the ledger.
    void showBook(deployed).catch(() => undefined);
    const session = await openSession(deployed, opening);
    const { openLedgerPage } = await import("./open-ledger-page.ts");
    await openLedgerPage(session, host);
  });
  const kept = keptActions().length;
  fill(host, kept === 0 ? undefined : line(words.repeats(kept)), panel, published);
});
