import { getAtPointer } from "@receipts/formats/json/json-pointer.ts";
import type { LedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import type { Admission } from "@receipts/formats/solver/admission.ts";
import { setContent } from "@receipts/markup/dom.ts";
import { element, type Markup } from "@receipts/markup/markup.ts";
import { type AdmissionDrawing, drawAdmission } from "../views/admission/draw.ts";
import { findGroups, findSteps } from "../views/book/find-steps.ts";
import { drawSteps, type StepsDrawing } from "../views/book/steps.ts";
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
    ({ dataset }): AdmissionDrawing | StepsDrawing => JSON.parse(dataset["drawing"] ?? ""),
  );
  if (drawings.some(({ output }) => !outputs.has(output))) return undefined;
  const decode = (bytes?: Uint8Array) => new TextDecoder().decode(bytes);
  const tooLarge = element("p", {}, format("rerunTooLarge", { count: drawnRowsMax }));
  const notDrawn = element("p", {}, format("rerunNotDrawn"));
  const views = drawings.map((drawing): Markup => {
    if (drawing.kind === "steps") {
      const snapshot: LedgerSnapshot = JSON.parse(
        decode(outputs.get(drawing.output)),
        (key, value) => (key === "minor" ? BigInt(value) : value),
      );
      const selected = findSteps(findGroups(snapshot, drawing.group), drawing.step);
      if (selected.length === 0) return notDrawn;
      const sizes = selected.flatMap(({ group, steps }) => [steps.length, group.balances.length]);
      return Math.max(...sizes) > drawnRowsMax ? tooLarge : drawSteps(drawing, snapshot, selected);
    }
    const admission: Admission = JSON.parse(decode(outputs.get(drawing.output)));
    const size = Math.max(admission.operations.length, admission.keys.length);
    if (size > drawnRowsMax && ["verdicts", "bands"].includes(drawing.kind)) return tooLarge;
    const rules = inputs.find(({ sha256 }) => sha256 === admission.sources[0]?.sha256);
    const drawn = drawAdmission({ ...drawing, prefix: `own-${drawing.prefix}` }, admission, {
      rules: decode(rules?.bytes),
      renderFigure: (pointer) => String(getAtPointer(admission, pointer)),
    });
    return drawn.ok ? drawn.value : notDrawn;
  });
  const container = document.createElement("div");
  setContent(container, [...new Set(views)]);
  const shown = published.parentElement?.querySelector(".receipts-own:not([hidden])") ?? published;
  selectChangedSteps(container, shown);
  return container;
}

/** Selects the first step whose command differs from the one that is shown, and otherwise keeps the reader's choice. */
function selectChangedSteps(drawn: Element, shown: Element): void {
  const listButtons = (parent: Element) =>
    Array.from(parent.querySelectorAll("form"), (form) => [...form.querySelectorAll("input")]);
  const shownButtons = listButtons(shown);
  for (const [view, buttons] of listButtons(drawn).entries()) {
    const before = shownButtons[view] ?? [];
    const selected =
      buttons.find(({ value }, index) => value !== before[index]?.value) ??
      buttons[before.findIndex(({ checked }) => checked)] ??
      buttons.at(-1);
    if (selected) selected.checked = true;
  }
}
