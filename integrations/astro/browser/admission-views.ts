import { getAtPointer } from "@receipts/formats/json/json-pointer.ts";
import type { Admission } from "@receipts/formats/solver/admission.ts";
import { setContent } from "@receipts/markup/dom.ts";
import { element, type Markup } from "@receipts/markup/markup.ts";
import { type AdmissionDrawing, drawAdmission } from "../views/admission/draw.ts";
import type { FinishedJob } from "./rerun-job.ts";
import type { Format } from "./rerun-report.ts";

// The module that `Rerun` loads for the first edited result.

/** Of a result with more operations or balances, only `Rounds` is drawn: nothing can interrupt the page's thread. */
const drawnRowsMax = 500;

/**
 * Draws a reader's result as the views in `published` draw the published one, without marks or links. Returns undefined
 * if the job wrote no result.
 */
export function redraw(
  published: Element,
  { inputs, outputs }: FinishedJob,
  format: Format,
): HTMLElement | undefined {
  const drawings = Array.from(
    published.querySelectorAll<HTMLElement>("template[data-drawing]"),
    ({ dataset }): AdmissionDrawing => JSON.parse(dataset["drawing"] ?? ""),
  );
  if (drawings.some(({ output }) => !outputs.has(output))) return undefined;
  const decode = (bytes?: Uint8Array) => new TextDecoder().decode(bytes);
  const tooLarge = element("p", {}, format("rerunTooLarge", { count: drawnRowsMax }));
  const views = drawings.map((drawing): Markup => {
    const admission: Admission = JSON.parse(decode(outputs.get(drawing.output)));
    const size = Math.max(admission.operations.length, admission.keys.length);
    if (size > drawnRowsMax && ["verdicts", "bands"].includes(drawing.kind)) return tooLarge;
    const rules = inputs.find(({ sha256 }) => sha256 === admission.sources[0]?.sha256);
    const drawn = drawAdmission({ ...drawing, prefix: `own-${drawing.prefix}` }, admission, {
      rules: decode(rules?.bytes),
      renderFigure: (pointer) => String(getAtPointer(admission, pointer)),
    });
    return drawn.ok ? drawn.value : element("p", {}, format("rerunNotDrawn"));
  });
  const container = document.createElement("div");
  setContent(container, [...new Set(views)]);
  return container;
}
