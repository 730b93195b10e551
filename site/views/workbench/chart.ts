import {
  bandCenterY,
  renderBand,
  renderChartFrame,
  renderCross,
  renderExcess,
  renderLabel,
} from "@receipts/astro/views/admission/band-chart.ts";
import type { BandFrame } from "@receipts/astro/views/admission/band-frame.ts";
import {
  type BandLayout,
  type BandRow,
  fixedRowHeight,
  getExtent,
  layOutEscrowBands,
  layOutOvershoot,
  noteY,
} from "@receipts/astro/views/admission/band-layout.ts";
import { element, type Markup, withSources } from "@receipts/astro/views/markup.ts";
import type { AdmissionOperation, ModelDrift } from "@receipts/formats/solver/admission.ts";
import type { AdmissionMessages } from "../../i18n/en/admission.ts";
import type { WorkbenchMessages } from "../../i18n/en/workbench.ts";
import { type AdmissionView, listDeferringKeys } from "../../workers/admission-view.ts";
import { listObstacles } from "./selection.ts";

/** A result with its selected operation, and the messages of the page's language. */
export type Scene = {
  readonly view: AdmissionView;
  readonly selected: AdmissionOperation | undefined;
  readonly messages: WorkbenchMessages;
  readonly admissionText: AdmissionMessages;
};

/** Renders the escrow bands, with the selected operation, the holders of its headroom, and any model drift. */
export function renderWorkbenchChart(scene: Scene, frame: BandFrame, name: string): Markup {
  const { admission } = scene.view;
  const layout = layOutEscrowBands(admission, frame, listMarkedBalances(scene));
  const options = { frame, messages: scene.admissionText.bands, name };
  const obstacles = listObstacles(admission, scene.selected);
  const rows = layout.rows.map((row, index) => {
    const getEmphasis = ({ id, side }: BandRow["segments"][number]) => {
      const isHolder = obstacles.some(
        ({ trace, holders }) =>
          trace.key === row.key.key && trace.heldBy.side === side && holders.includes(id),
      );
      if (isHolder) return "holder";
      return id === scene.selected?.id ? "selected" : undefined;
    };
    const band = element(
      "g",
      { transform: `translate(0 ${index * fixedRowHeight})`, "data-key": row.key.key },
      renderBand(row, layout, { ...options, getEmphasis }),
      admission.replay.drift?.key === row.key.key
        ? renderDrift(admission.replay.drift, layout, scene)
        : renderDeferrals(row, layout, scene),
    );
    return withSources(band, `/keys/${index}`);
  });
  return renderChartFrame({ ...layout, height: rows.length * fixedRowHeight }, options, rows);
}

/** Lists the balances that any selection may draw, so that selecting another operation does not change the scale. */
function listMarkedBalances({ view: { admission } }: Scene): readonly bigint[] {
  const { expected = null, got = null } = admission.replay.drift ?? {};
  return [
    ...[expected, got].flatMap((balance) => (balance === null ? [] : [BigInt(balance)])),
    ...admission.operations
      .flatMap((operation) => listObstacles(admission, operation))
      .map((obstacle) => getExtent(obstacle).to),
  ];
}

/** Draws the selected operation if this row's key defers it, and counts the other operations that the key defers. */
function renderDeferrals(
  { key: { key }, limits, overshoots }: BandRow,
  layout: BandLayout,
  scene: Scene,
): Markup {
  const { view, selected, messages, admissionText } = scene;
  const count = view.deferralsByKey.get(key) ?? 0;
  if (count === 0) return undefined;
  const withOthers = (text: string) => (count > 1 ? messages.withOthers(text, count - 1) : text);
  const trace = listObstacles(view.admission, selected).find((it) => it.trace.key === key)?.trace;
  if (selected !== undefined && trace !== undefined) {
    const overshoot = layOutOvershoot({ id: selected.id, trace }, layout.scale, noteY);
    const label = admissionText.bands[overshoot.kind](selected.id, trace.shortfall);
    return renderExcess(overshoot, withOthers(label));
  }
  const x = overshoots[0]?.limit ?? limits.at(-1)?.x ?? layout.left;
  const isSelected = selected !== undefined && listDeferringKeys(view.admission, selected).has(key);
  const note = isSelected
    ? withOthers(messages.noSafeOrder(selected.id))
    : messages.deferredCount(count);
  return renderNote("refusal", x, layout, note);
}

/** Marks the balance that the spec predicts with a ring, and the balance that the handler wrote with a cross. */
function renderDrift(drift: ModelDrift, layout: BandLayout, { messages }: Scene): Markup {
  const [expected, actual] = [drift.expected, drift.got].map((balance) =>
    balance === null ? undefined : layout.scale(BigInt(balance)),
  );
  const label = messages.driftLabel(drift.id, drift.expected, drift.got);
  return element(
    "g",
    { class: "drift" },
    expected === undefined || actual === undefined
      ? undefined
      : element("line", { x1: expected, x2: actual, y1: bandCenterY, y2: bandCenterY }),
    expected === undefined ? undefined : element("circle", { cx: expected, cy: bandCenterY, r: 6 }),
    actual === undefined ? undefined : renderCross(actual),
    renderNote("", actual ?? expected ?? layout.left, layout, label),
  );
}

/** Writes a note below a band. It starts or ends at `x`, and runs towards the middle of the chart. */
function renderNote(name: string, x: number, { width }: BandLayout, text: string): Markup {
  return renderLabel(name, { x, y: noteY + 5, anchor: x > width / 2 ? "end" : "start" }, text);
}
