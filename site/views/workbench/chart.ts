import {
  bandCenterY,
  renderChartFrame,
  renderCross,
  renderExcess,
  renderFixedBand,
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
  listBalances,
  noteY,
} from "@receipts/astro/views/admission/band-layout.ts";
import { findRange } from "@receipts/astro/views/admission/scale.ts";
import type { AdmissionOperation, ModelDrift } from "@receipts/formats/solver/admission.ts";
import { element, type Markup, withSources } from "@receipts/markup/markup.ts";
import type { AdmissionMessages } from "../../i18n/en/admission.ts";
import type { WorkbenchMessages } from "../../i18n/en/workbench.ts";
import { type AdmissionView, listDeferringKeys } from "../../workers/admission-view.ts";
import { breakAxis } from "./broken-axis.ts";
import { listObstacles } from "./selection.ts";

/** A result with its selected operation, and the messages of the page's language. */
export type Scene = {
  readonly view: AdmissionView;
  readonly selected: AdmissionOperation | undefined;
  readonly messages: WorkbenchMessages;
  readonly admissionText: AdmissionMessages;
};

/** A longer id is cut off in the chart. */
const idLengthMax = 8;

/** Renders the escrow bands, with the selected operation, the holders of its headroom, and any model drift. */
export function renderWorkbenchChart(scene: Scene, frame: BandFrame, name: string): Markup {
  const { admission } = scene.view;
  const { layout, breaks } = layOutBands(scene, frame);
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
      renderFixedBand(row, layout, { ...options, getEmphasis }),
      breaks.map(renderBreak),
      admission.replay.drift?.key === row.key.key
        ? renderDrift(admission.replay.drift, layout, scene)
        : renderDeferrals(row, layout, scene),
    );
    return withSources(band, `/keys/${index}`);
  });
  return renderChartFrame({ ...layout, height: rows.length * fixedRowHeight }, options, rows);
}

/** Lays out the bands. A deferral may widen the scale by half, so that a large amount does not shrink every band. */
function layOutBands(scene: Scene, frame: BandFrame) {
  const bands = { keys: scene.view.admission.keys, operations: [] };
  const { low, high } = findRange([0n, ...listBalances(bands, new Map())]);
  const { drifts, overshoots } = listMarkedBalances(scene);
  const { gaps, warp } = breakAxis([
    ...bands.keys.map(({ interval }) => findRange([interval.low, interval.high].map(BigInt))),
    ...[0n, ...listBalances(bands, new Map()), ...drifts].map((it) => ({ low: it, high: it })),
  ]);
  const margin = (warp(high) - warp(low)) / 2n + 1n;
  const clamp = (balance: bigint) => {
    if (balance < low - margin) return low - margin;
    return balance > high + margin ? high + margin : balance;
  };
  const layout = layOutEscrowBands(bands, frame, [...drifts, ...overshoots.map(clamp)], warp);
  return { layout, breaks: gaps.map((gap) => layout.scale((gap.low + gap.high) / 2n)) };
}

/** Draws two slashes where a stretch of the axis is cut out. */
function renderBreak(x: number): Markup {
  return element("path", { class: "axis-break", d: `M${x} ${bandCenterY}m-5 6l5 -12m0 12l5 -12` });
}

/** Lists the balances that any selection may draw, so that selecting another operation does not change the scale. */
function listMarkedBalances({ view: { admission } }: Scene) {
  const { expected = null, got = null } = admission.replay.drift ?? {};
  return {
    drifts: [expected, got].flatMap((balance) => (balance === null ? [] : [BigInt(balance)])),
    overshoots: admission.operations
      .flatMap((operation) => listObstacles(admission, operation))
      .map((obstacle) => getExtent(obstacle).to),
  };
}

/** Draws the selected operation if this row's key defers it, and counts the other operations that the key defers. */
function renderDeferrals(
  { key: { key }, limits }: BandRow,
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
    const label = admissionText.bands[overshoot.kind](shortenId(selected.id), trace.shortfall);
    const to = Math.min(Math.max(overshoot.to, layout.left), layout.right);
    // An arrowhead shows that the line goes on beyond the chart.
    const arrow = `M${to} ${noteY}m${to > overshoot.to ? "7 -5l-7 5l7 5" : "-7 -5l7 5l-7 5"}`;
    return [
      renderExcess({ ...overshoot, to }, withOthers(label)),
      Math.abs(to - overshoot.to) > 1
        ? element("path", { class: "excess beyond onward", d: arrow })
        : undefined,
    ];
  }
  const firstLimit = view.admission.operations
    .flatMap((operation) => listObstacles(view.admission, operation))
    .find((it) => it.trace.key === key)?.trace.limit;
  const x =
    firstLimit === undefined ? (limits.at(-1)?.x ?? layout.left) : layout.scale(BigInt(firstLimit));
  const isSelected = selected !== undefined && listDeferringKeys(view.admission, selected).has(key);
  const note = isSelected
    ? withOthers(messages.noSafeOrder(shortenId(selected.id)))
    : messages.deferredCount(count);
  return renderNote("refusal", x, layout, note);
}

/** Marks the balance that the spec predicts with a ring, and the balance that the handler wrote with a cross. */
function renderDrift(drift: ModelDrift, layout: BandLayout, { messages }: Scene): Markup {
  const [expected, actual] = [drift.expected, drift.got].map((balance) =>
    balance === null ? undefined : layout.scale(BigInt(balance)),
  );
  const label = messages.driftLabel(drift.id && shortenId(drift.id), drift.expected, drift.got);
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

/** Cuts off an id that would push the rest of its note out of the chart. The explanation has the whole id. */
function shortenId(id: string): string {
  const characters = [...id];
  return characters.length > idLengthMax ? `${characters.slice(0, idLengthMax - 1).join("")}…` : id;
}
