import { createElement } from "./elements.ts";
import type { Editors } from "./rerun-editors.ts";
import type { Report } from "./rerun-report.ts";

/**
 * Returns a function that shows a report below the controls. Views show the last result that had any: the published
 * ones are only ever hidden, and views that do not belong to the editors' texts are dimmed.
 */
export function createResultArea(
  host: HTMLElement,
  editors: Editors,
  ownLabel: string,
): (report: Report) => void {
  const [messages, fold] = host.querySelectorAll<HTMLElement>(".receipts-outputs");
  const published = host.querySelector<HTMLElement>(".receipts-published");
  const own = host.querySelector<HTMLElement>(".receipts-own");
  if (!published || !own || !fold)
    return ({ problem = "", outputs = [] }) => messages?.replaceChildren(problem, ...outputs);
  const label = createElement("p", ownLabel);
  label.className = "receipts-verdict receipts-inexact";
  let drawnTexts = editors.published;
  return ({ state, problem = "", outputs, drawing }) => {
    if (drawing) own.replaceChildren(label, drawing);
    if (drawing || editors.have(editors.published)) {
      drawnTexts = editors.read();
      published.hidden = drawing !== undefined;
      own.hidden = !published.hidden;
    }
    host.toggleAttribute("data-stale", !editors.have(drawnTexts));
    // The page keeps its height while the reader types.
    if (state === "running") return;
    messages?.replaceChildren(problem);
    fold.hidden = outputs === undefined;
    fold.lastElementChild?.replaceChildren(...(outputs ?? []));
  };
}
