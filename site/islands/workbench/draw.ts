import { admissionMessages } from "../../i18n/en/admission.ts";
import { workbenchMessages } from "../../i18n/en/workbench.ts";
import {
  explainSelection,
  listTiles,
  renderChartWithLegend,
  type Tile,
} from "../../views/workbench/picture.ts";
import { selectOperation } from "../../views/workbench/selection.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { element, setContent } from "../widget/elements.ts";
import { findAmount } from "./amounts.ts";
import type { WorkbenchState } from "./state.ts";

const messages = workbenchMessages[pageLanguage];
const admissionText = admissionMessages[pageLanguage];

/** Draws the last result with the selected operation. Until there is a result, the recorded picture stays. */
export function drawPicture(state: WorkbenchState): void {
  const { host, shown, chosenId } = state;
  if (shown === undefined) return;
  const { view, batch } = shown;
  const selected = selectOperation(view.admission, chosenId);
  const scene = { view, selected, messages, admissionText };
  const { length } = view.admission.operations;
  setContent(queryRequired(host, ".chart"), renderChartWithLegend(scene));
  setContent(queryRequired(host, ".explanation > p"), explainSelection(scene));
  setContent(
    queryRequired(host, ".truncation"),
    length < view.counts.operations
      ? messages.truncatedList(length, view.counts.operations)
      : undefined,
  );
  state.getButton("show-line").hidden = state.findDriftLine() === undefined;
  updateTiles(queryRequired(host, ".tiles"), listTiles(scene), selected?.id);
  // An outdated result would move the slider back while the reader drags it.
  if (host.dataset["outdated"] === undefined)
    state.controls.showAmount(selected?.id ?? "", selected && findAmount(batch, selected.id));
}

/** Updates the list in place, so that a new result neither takes the focus from a radio button nor swallows a click. */
function updateTiles(list: HTMLElement, tiles: readonly Tile[], selectedId?: string): void {
  const labels = [...list.children];
  for (const label of labels.slice(tiles.length)) label.remove();
  for (const [index, { id, content }] of tiles.entries()) {
    const label = labels[index] ?? list.appendChild(createTile());
    const radio = queryRequired<HTMLInputElement>(label, "input");
    radio.value = id;
    radio.checked = id === selectedId;
    setContent(queryRequired(label, "span"), content);
  }
}

function createTile(): HTMLElement {
  const radio = element("input", { type: "radio", name: "selected" });
  return element("label", "", radio, element("span", ""));
}
