import { columnFrame, narrowFrame } from "@receipts/astro/views/admission/band-frame.ts";
import type { AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import { createVerdictBadge, element, type Markup } from "@receipts/markup/markup.ts";
import { renderRichText } from "@receipts/markup/rich-text.ts";
import { renderWorkbenchChart, type Scene } from "./chart.ts";
import { listObstacles, type Obstacle } from "./selection.ts";

// The parts of the workbench that show a result. The build renders them for the recorded run, and the browser for each
// later one.

/** An operation's entry in the list beside the chart. */
export type Tile = { readonly id: string; readonly content: Markup };

/** The maximum number of holders that an explanation names. */
const namedHoldersMax = 8;

/** Renders the chart in two sizes, of which the style sheet shows one, and its legend. */
export function renderChartWithLegend(scene: Scene): Markup {
  const entries =
    scene.view.admission.replay.drift === null
      ? (["admitted", "holder", "excess"] as const)
      : (["expected", "actual"] as const);
  const renderSize = (frame: typeof columnFrame, size: string) =>
    element("div", { class: `only-${size}` }, renderWorkbenchChart(scene, frame, `live-${size}`));
  return [
    renderSize(columnFrame, "wide"),
    renderSize(narrowFrame, "narrow"),
    element(
      "ul",
      { class: "legend" },
      entries.map((name) => element("li", { "data-shows": name }, scene.messages.legend[name])),
    ),
  ];
}

/** Lists the operations with their verdicts, and marks the holders of the selected operation's headroom. */
export function listTiles({ view, selected, messages, admissionText }: Scene): readonly Tile[] {
  const { admission } = view;
  const holders = new Set(listObstacles(admission, selected).flatMap((it) => it.holders));
  return admission.operations.map((operation) => {
    const { id, verdict } = operation;
    const badge =
      id === admission.replay.drift?.id
        ? createVerdictBadge("bad", messages.diverges)
        : createVerdictBadge(verdict, admissionText.verdicts[verdict]);
    const parts = [element("b", {}, id), " ", renderInput(operation), " ", badge];
    return {
      id,
      content: element("span", { class: holders.has(id) ? "tile holder" : "tile" }, parts),
    };
  });
}

/** Explains the model drift if there is any, and otherwise the verdict of the selected operation. */
export function explainSelection(scene: Scene): Markup {
  const { view, selected, messages, admissionText } = scene;
  const { admission } = view;
  if (admission.replay.drift !== null)
    return renderRichText(admissionText.replay(admission.replay));
  if (selected === undefined) return undefined;
  if (selected.verdict === "admitted") {
    const component = admission.components.find(({ order }) => order.includes(selected.id));
    return messages.admitted(selected.id, component?.order.join(" → "));
  }
  if (selected.verdict !== "deferred")
    return renderRichText(admissionText.explainVerdict(selected, admission).flat());
  const properties = selected.why.flatMap((why) => ("property" in why ? [why.property] : []));
  return [
    element("b", {}, messages.deferred(selected.id)),
    listObstacles(admission, selected).map((obstacle) => explainObstacle(obstacle, scene)),
    properties.map((name) => messages.violates(admissionText.translateName(name))),
  ];
}

function explainObstacle({ trace, holders }: Obstacle, { messages, admissionText }: Scene): string {
  const { upTo, side, total } = trace.heldBy;
  const names =
    holders.length === upTo && upTo <= namedHoldersMax
      ? admissionText.formatList(holders)
      : messages.holderCount(upTo);
  const need = messages.needs[side](trace.key, trace.need, trace.headroom);
  return upTo === 0 ? need : `${need}${messages.takenBy(names, total)}`;
}

/** Renders a transfer's accounts and amount. An operation with another kind of input gets its name instead. */
function renderInput({ operation, input }: AdmissionOperation): Markup {
  const { source, target, amount }: Readonly<Record<string, unknown>> = Object(input);
  if ([source, target, amount].includes(undefined)) return element("span", {}, operation);
  return [element("span", {}, `${source}→${target}`), " ", element("span", {}, `${amount}`)];
}
