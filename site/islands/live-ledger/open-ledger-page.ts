import { element, line, setContent, verdictLine } from "../widget/elements.ts";
import { createCorruptionSection, createTamperSection } from "./attacks.ts";
import { createCorrectionsForm } from "./corrections.ts";
import { createExpenseForm } from "./expense-form.ts";
import { createForgerySection } from "./forgery.ts";
import { createTourSection } from "./guided-tour.ts";
import { createCollapsibleSection } from "./layout.ts";
import { createLedgerView } from "./ledger-view.ts";
import { messages } from "./messages.ts";
import type { LedgerSession } from "./session.ts";
import { createConsoleSection } from "./sql-console.ts";
import { createLedgerState, type LedgerState } from "./state.ts";
import { createMemberForm, createRelayForm, createTransferForm } from "./transfers.ts";
import { createUndoSection } from "./undo-section.ts";

/** Fills `host` with the open ledger: the actions beside the ledger, and the SQL console and its events below both. */
export async function openLedgerPage(session: LedgerSession, host: HTMLElement): Promise<void> {
  const page = await createLedgerState(session, host);
  const openedNotice = element("p", { tabindex: -1 }, messages.opened);
  const replayFailedNotice = session.hasDroppedActions ? line(messages.replayFailed) : undefined;
  page.onReset(() => replayFailedNotice?.remove());
  const initialStateLine = createInitialStateLine(session);
  // The match with the published ledger ends with the reader's first change.
  page.onView(() => {
    initialStateLine.hidden = session.initialState.tag === "same" && session.actions().length > 0;
  });
  const forgerySection = createForgerySection(page);
  const actions = element(
    "div",
    "doing",
    createTourSection(page),
    createRecordSection(page),
    createTamperSection(page),
    createCorruptionSection(page),
    forgerySection,
    createUndoSection(page),
  );
  // The ledger article links here with this fragment.
  if (location.hash === "#forge") {
    forgerySection.toggleAttribute("open", true);
    actions.prepend(forgerySection);
  }
  const { ledger, events } = createLedgerView(page);
  const columns = element("div", "columns", actions, ledger);
  setContent(
    host,
    element("div", "opened", openedNotice, initialStateLine, replayFailedNotice),
    element("div", "ledger-page", columns, createConsoleSection(page), events),
  );
  // The button that had the focus has been removed.
  openedNotice.focus({ preventScroll: true });
  // On a phone, the first step would otherwise be below the screen.
  openedNotice.scrollIntoView();
}

function createRecordSection(page: LedgerState): HTMLElement {
  const form = createExpenseForm(page);
  return createCollapsibleSection(
    messages.record,
    form.host,
    createCorrectionsForm(page, form),
    createTransferForm(page),
    createMemberForm(page),
    createRelayForm(page),
  );
}

/** Reports whether the ledger's initial state is byte-identical to the published snapshot. */
function createInitialStateLine({ initialState }: LedgerSession): HTMLElement {
  switch (initialState.tag) {
    case "same":
      return verdictLine("good", messages.reproduced, messages.snapshotMatches(initialState.bytes));
    case "different":
      return verdictLine("bad", messages.bad, messages.snapshotDiffers);
    case "unknown":
      return line(messages.snapshotUnavailable);
  }
}
