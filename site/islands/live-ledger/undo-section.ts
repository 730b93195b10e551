import { buttonRow, element, line } from "../widget/elements.ts";
import type { LedgerAction } from "./actions.ts";
import { createCollapsibleSection } from "./layout.ts";
import { messages } from "./messages.ts";
import { createActionArea, type LedgerState } from "./state.ts";

/** Creates the buttons that undo the last step or start over. */
export function createUndoSection(page: LedgerState): HTMLElement {
  const { session } = page;
  const { result, createActionButton } = createActionArea(page);
  const savedCountLine = element("p", "soft");
  page.onView(() => {
    savedCountLine.textContent = messages.savedSteps(session.actions().length);
  });
  const undo = async () => {
    const actions = session.actions();
    if (actions.length === 0) return [line(messages.nothingToUndo)];
    await session.restart(dropLastAction(actions));
    await page.refresh();
    return [line(messages.undone)];
  };
  const reset = async () => {
    await page.reset();
    return [line(messages.resetDone)];
  };
  return createCollapsibleSection(
    messages.undoTitle,
    line(messages.undoIntro),
    savedCountLine,
    buttonRow(createActionButton(messages.undo, undo), createActionButton(messages.reset, reset)),
    result,
  );
}

/**
 * Drops the last action. If it is a delivery by the outbox relay, also drops the event that was recorded just before
 * it.
 */
function dropLastAction(actions: readonly LedgerAction[]): readonly LedgerAction[] {
  const remaining = actions.slice(0, -1);
  const endsWithDelivery = actions.at(-1)?.tag === "relay";
  return endsWithDelivery && remaining.at(-1)?.tag === "record"
    ? remaining.slice(0, -1)
    : remaining;
}
