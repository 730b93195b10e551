import type { Admission, AdmissionPrice } from "@receipts/formats/solver/admission.ts";
import type { AdmissionMessages } from "../i18n/messages/admission.ts";
import { element, type Markup, type MarkupElement } from "../markup/markup.ts";

/** Renders the value at a JSON pointer into the admission result. In the build, it links to the value's origin. */
export type FigureRenderer = (pointer: string, kind?: "number" | "count") => Markup;

type LabelledFigure = { readonly pointer: string; readonly label: string };

/** Renders the number of write rounds needed with serial execution and with escrow admission. */
export function renderWriteRounds(
  messages: AdmissionMessages["rounds"],
  renderFigure: FigureRenderer,
): MarkupElement {
  return renderFigureList(
    [
      { pointer: "/rounds/serial", label: messages.serial },
      { pointer: "/rounds/escrow", label: messages.escrow },
    ],
    renderFigure,
  );
}

/**
 * Renders the cost of order independence: how many operations were admitted, compared with the alternatives. Sizes
 * that are only upper bounds are labelled as such.
 */
export function renderPriceFigures(
  price: AdmissionPrice,
  messages: AdmissionMessages["rounds"],
  renderFigure: FigureRenderer,
): MarkupElement {
  const isBound = ({ proof }: AdmissionPrice["bestAnyOrder"]) => proof === "bound";
  return renderFigureList(
    [
      { pointer: "/price/admitted", label: messages.admitted },
      {
        pointer: "/price/bestAnyOrder/size",
        label: isBound(price.bestAnyOrder) ? messages.bestAtMost : messages.best,
      },
      { pointer: "/price/arrivalSerial", label: messages.arrival },
      {
        pointer: "/price/bestFixedOrder/size",
        label: isBound(price.bestFixedOrder) ? messages.fixedAtMost : messages.fixed,
      },
    ],
    renderFigure,
  );
}

/**
 * Renders each component (a group of dependent operations) that the solver searched: its properties, its candidates
 * and the order found.
 */
export function renderWitnesses(
  { components }: Pick<Admission, "components">,
  messages: AdmissionMessages,
  renderFigure: FigureRenderer,
): Markup {
  return components.map((component, index) => {
    const candidates = renderFigure(`/components/${index}/candidates`, "count");
    return renderWitness(component, messages, { candidates, bound: renderFigure("/searchBound") });
  });
}

function renderWitness(
  component: Admission["components"][number],
  messages: AdmissionMessages,
  counts: { readonly candidates: Markup; readonly bound: Markup },
): MarkupElement {
  const { witness: labels } = messages;
  const fact = (name: string, ...value: readonly Markup[]) => [
    element("dt", {}, name),
    element("dd", {}, value),
  ];
  const { properties, keys, candidates, order, safeOrders, allOrders } = component;
  const steps = order.map((id) => element("li", {}, element("code", {}, id)));
  return element(
    "dl",
    { class: "facts witness" },
    fact(
      labels.property,
      element("b", {}, messages.list(properties.map(messages.translateName))),
      ` (${labels.reads} ${messages.list(keys)})`,
    ),
    fact(labels.candidates, counts.candidates, `: ${messages.list(candidates)}`),
    fact(labels.bound, counts.bound),
    fact(labels.admitted, formatAdmitted(component, messages)),
    order.length === 0
      ? undefined
      : [
          fact(labels.order, element("ol", { class: "order" }, steps)),
          fact(labels.orders, labels.orderCount(safeOrders ?? "0", allOrders ?? "0")),
        ],
  );
}

function formatAdmitted(
  { searched, admitted }: Admission["components"][number],
  messages: AdmissionMessages,
): string {
  if (!searched) return messages.witness.tooLarge;
  return admitted.length === 0 ? messages.witness.none : messages.list(admitted);
}

function renderFigureList(
  figures: readonly LabelledFigure[],
  renderFigure: FigureRenderer,
): MarkupElement {
  const items = figures.map(({ pointer, label }) =>
    element("div", {}, element("dt", {}, label), element("dd", {}, renderFigure(pointer))),
  );
  return element("dl", { class: "rounds" }, items);
}
