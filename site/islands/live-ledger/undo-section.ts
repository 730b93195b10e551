import { buttonRow, element, line } from "../widget/elements.ts";
import { dropLastStep } from "./actions.ts";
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
    await session.restart(dropLastStep(actions));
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
