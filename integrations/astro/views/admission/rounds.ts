import type { Admission, AdmissionPrice } from "@receipts/formats/solver/admission.ts";
import { element, type Markup, type MarkupElement } from "@receipts/markup/markup.ts";
import type { AdmissionText } from "./english.ts";

/**
 * Renders the number at a JSON pointer into the admission result. On statically built pages, the number links to the
 * output that it comes from.
 */
export type FigureRenderer = (pointer: string, kind?: "number" | "count") => Markup;

type LabelledFigure = { readonly pointer: string; readonly label: string };

/** Renders the number of write rounds needed with serial execution and with escrow admission. */
export function renderWriteRounds(
  { serial, escrow }: Admission["rounds"],
  messages: AdmissionText["rounds"],
  renderFigure: FigureRenderer,
): MarkupElement {
  return renderFigureList(
    [
      { pointer: "/rounds/serial", label: messages.serial(serial) },
      { pointer: "/rounds/escrow", label: messages.escrow(escrow) },
    ],
    renderFigure,
  );
}

/**
 * Renders the cost (`price`) of requiring that a batch is safe in any order: how many operations were admitted,
 * compared with how many other policies would admit. Counts that are only upper bounds are labelled as such.
 */
export function renderAnyOrderCost(
  price: AdmissionPrice,
  messages: AdmissionText["rounds"],
  renderFigure: FigureRenderer,
): MarkupElement {
  const isUpperBound = ({ proof }: AdmissionPrice["bestAnyOrder"]) => proof === "bound";
  return renderFigureList(
    [
      { pointer: "/price/admitted", label: messages.admitted },
      {
        pointer: "/price/bestAnyOrder/size",
        label: isUpperBound(price.bestAnyOrder)
          ? messages.bestAnyOrderUpperBound
          : messages.bestAnyOrder,
      },
      { pointer: "/price/arrivalSerial", label: messages.arrivalOrder(price.arrivalSerial) },
      {
        pointer: "/price/bestFixedOrder/size",
        label: isUpperBound(price.bestFixedOrder)
          ? messages.bestFixedOrderUpperBound
          : messages.bestFixedOrder(price.bestFixedOrder.size),
      },
    ],
    renderFigure,
  );
}

function renderFigureList(
  figures: readonly LabelledFigure[],
  renderFigure: FigureRenderer,
): MarkupElement {
  const items = figures.map(({ pointer, label }) =>
    element("div", {}, element("dt", {}, label), element("dd", {}, renderFigure(pointer))),
  );
  return element("dl", { class: "receipts-view rounds" }, items);
}
