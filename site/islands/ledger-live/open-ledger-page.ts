import { element, fill, line, verdictLine } from "../widget/elements.ts";
import { breakPart, tamperPart } from "./attacks.ts";
import { consolePart } from "./console-part.ts";
import { corrections } from "./corrections.ts";
import { expenseForm } from "./expense-form.ts";
import { foldedPart } from "./layout.ts";
import { ledgerView } from "./ledger-view.ts";
import type { Session } from "./session.ts";
import { type LedgerState, ledgerState } from "./state.ts";
import { storyPart } from "./story.ts";
import { joining, relaying, transfers } from "./transfers.ts";
import { undoPart } from "./undo-part.ts";
import { words } from "./words.ts";

/** Fills `host` with the open ledger: the actions on one side, the tables on the other. */
export async function openLedgerPage(session: Session, host: HTMLElement): Promise<void> {
  const page = await ledgerState(session, host);
  const opened = element("p", { tabindex: -1 }, words.opened);
  const dropped = session.dropped ? line(words.dropped) : undefined;
  const parts = [storyPart, recordPart, tamperPart, breakPart, consolePart, undoPart];
  const actions = element("div", "doing", ...parts.map((part) => part(page)));
  fill(
    host,
    element("div", "opened", opened, startLine(session), dropped),
    element("div", "ledger-page", actions, ledgerView(page)),
  );
  // The button that was pressed is gone, and the focus with it.
  opened.focus();
}

function recordPart(page: LedgerState): HTMLElement {
  const form = expenseForm(page);
  return foldedPart(
    words.record,
    form.host,
    corrections(page, form),
    transfers(page),
    joining(page),
    relaying(page),
  );
}

/** Reports whether the ledger started with the published bytes. */
function startLine({ start }: Session): HTMLElement {
  switch (start.tag) {
    case "same":
      return verdictLine("good", words.equal, words.same(start.bytes));
    case "other":
      return verdictLine("bad", words.bad, words.other);
    case "unknown":
      return line(words.unknown);
  }
}
