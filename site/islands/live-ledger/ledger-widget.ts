import { ledgerFiles } from "receipts:database-files";
import { openDatabaseMessages } from "../../i18n/en/open-database.ts";
import { createOpenPanel } from "../database/open-panel.ts";
import { defineWidget, pageLanguage } from "../widget/define.ts";
import { element, line, setContent } from "../widget/elements.ts";
import { fetchText } from "../widget/load.ts";
import { loadActions } from "./actions.ts";

/**
 * `<ledger-live data-book="…">` opens a ledger on PostgreSQL in this browser tab. `data-book` is the URL of the
 * ledger's published snapshot. The widget loads nothing until the reader presses its button, and shows that snapshot
 * while the database loads.
 */
defineWidget("ledger-live", (host) => {
  const messages = openDatabaseMessages[pageLanguage];
  const snapshotContainer = element("div", "");
  const showSnapshot = async (snapshotText: Promise<string | undefined>) => {
    const { renderPublishedSnapshot } = await import("./published-snapshot.ts");
    const text = await snapshotText;
    if (text !== undefined) setContent(snapshotContainer, renderPublishedSnapshot(text));
  };
  const panel = createOpenPanel(ledgerFiles, messages.open, async (options) => {
    const snapshotText = fetchText(host.dataset["book"] ?? "").catch(() => undefined);
    const { openSession } = await import("./session.ts");
    // The snapshot is only a placeholder, so a failure to show it must not stop the ledger from opening.
    void showSnapshot(snapshotText).catch(() => undefined);
    const session = await openSession(snapshotText, options);
    const { openLedgerPage } = await import("./open-ledger-page.ts");
    await openLedgerPage(session, host);
  });
  const savedCount = loadActions().length;
  setContent(
    host,
    savedCount === 0 ? undefined : line(messages.savedSteps(savedCount)),
    panel,
    snapshotContainer,
  );
});
