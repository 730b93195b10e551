import { buttonRow, element, line } from "../widget/elements.ts";
import { dropLastStep, loadActions } from "./actions.ts";
import { createCollapsibleSection } from "./layout.ts";
import { messages } from "./messages.ts";
import { createActionArea, type LedgerState } from "./state.ts";
import { nameLastStep } from "./step-names.ts";

/** Creates the buttons that undo the last step or start over. */
export function createUndoSection(page: LedgerState): HTMLElement {
  const { session } = page;
  const { result, createActionButton } = createActionArea(page);
  const savedCountLine = element("p", "soft");
  const undo = async () => {
    const actions = session.actions();
    const step = nameLastStep(actions, messages);
    if (step === undefined) return [line(messages.nothingToUndo)];
    await session.restart(dropLastStep(actions));
    await page.refresh();
    return [line(messages.undone(step))];
  };
  const reset = async () => {
    await page.reset();
    return [line(messages.resetDone)];
  };
  const undoButton = createActionButton(messages.undo, undo);
  page.onView(() => {
    const step = nameLastStep(session.actions(), messages);
    undoButton.textContent = step === undefined ? messages.undo : messages.undoStep(step);
    savedCountLine.textContent = messages.savedSteps(loadActions().length);
  });
  return createCollapsibleSection(
    messages.undoTitle,
    line(messages.undoIntro),
    savedCountLine,
    buttonRow(undoButton, createActionButton(messages.reset, reset)),
    result,
  );
}
