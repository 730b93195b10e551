import { buttonRow, element, line } from "../widget/elements.ts";
import type { Action } from "./actions.ts";
import { foldedPart } from "./layout.ts";
import { actionArea, type LedgerState } from "./state.ts";
import { words } from "./words.ts";

/** Creates the buttons that undo the last step or start over. */
export function undoPart(page: LedgerState): HTMLElement {
  const { session } = page;
  const { result, action } = actionArea(page);
  const kept = element("p", "soft");
  page.onView(() => {
    kept.textContent = words.kept(session.actions().length);
  });
  const undo = async () => {
    const actions = session.actions();
    if (actions.length === 0) return [line(words.nothingToUndo)];
    await session.restart(withoutLast(actions));
    await page.refresh();
    return [line(words.undone)];
  };
  const reset = async () => {
    await session.restart([]);
    await page.refresh();
    return [line(words.isReset)];
  };
  return foldedPart(
    words.over,
    line(words.overIntro),
    kept,
    buttonRow(action(words.undo, undo), action(words.reset, reset)),
    result,
  );
}

/** Drops the last action. A delivery is dropped together with the event recorded just before it. */
function withoutLast(actions: readonly Action[]): readonly Action[] {
  const fewer = actions.slice(0, -1);
  const isRound = actions.at(-1)?.tag === "relay";
  return isRound && fewer.at(-1)?.tag === "record" ? fewer.slice(0, -1) : fewer;
}
