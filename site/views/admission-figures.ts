import type { Admission, AdmissionPrice } from "@receipts/formats/solver/admission.ts";
import type { AdmissionMessages } from "../i18n/en/admission.ts";
import { element, type Markup, type MarkupElement, withSources } from "../markup/markup.ts";

/**
 * Renders the number at a JSON pointer into the admission result. On statically built pages, the number links to the
 * output that it comes from.
 */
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
 * Renders the cost (`price`) of requiring that a batch is safe in any order: how many operations were admitted,
 * compared with how many other policies would admit. Counts that are only upper bounds are labelled as such.
 */
export function renderAnyOrderCost(
  price: AdmissionPrice,
  messages: AdmissionMessages["rounds"],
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
      { pointer: "/price/arrivalSerial", label: messages.arrivalOrder },
      {
        pointer: "/price/bestFixedOrder/size",
        label: isUpperBound(price.bestFixedOrder)
          ? messages.bestFixedOrderUpperBound
          : messages.bestFixedOrder,
      },
    ],
    renderFigure,
  );
}

/**
 * Renders each component (a group of dependent operations) that the solver searched: its properties, its candidate
 * operations, and the witness, which is a safe order that the search found.
 */
export function renderWitnesses(
  { components }: Pick<Admission, "components">,
  messages: AdmissionMessages,
  renderFigure: FigureRenderer,
): Markup {
  return components.map((component, index) => {
    const candidates = renderFigure(`/components/${index}/candidates`, "count");
    const witness = renderWitness(component, messages, {
      candidates,
      bound: renderFigure("/searchBound"),
    });
    return withSources(
      witness,
      `/components/${index}/safeOrders`,
      `/components/${index}/allOrders`,
    );
  });
}

function renderWitness(
  component: Admission["components"][number],
  messages: AdmissionMessages,
  counts: { readonly candidates: Markup; readonly bound: Markup },
): MarkupElement {
  const { witness: labels } = messages;
  const renderDefinition = (name: string, ...value: readonly Markup[]) => [
    element("dt", {}, name),
    element("dd", {}, value),
  ];
  const { properties, keys, candidates, order, safeOrders, allOrders } = component;
  const steps = order.map((id) => element("li", {}, element("code", {}, id)));
  return element(
    "dl",
    { class: "receipts-facts witness" },
    renderDefinition(
      labels.property,
      element("b", {}, messages.formatList(properties.map(messages.translateName))),
      ` (${labels.reads} ${messages.formatList(keys)})`,
    ),
    renderDefinition(labels.candidates, counts.candidates, `: ${messages.formatList(candidates)}`),
    renderDefinition(labels.bound, counts.bound),
    renderDefinition(labels.admitted, formatAdmitted(component, messages)),
    order.length === 0
      ? undefined
      : [
          renderDefinition(labels.safeOrder, element("ol", { class: "order" }, steps)),
          renderDefinition(
            labels.safeOrders,
            labels.orderCount(safeOrders ?? "0", allOrders ?? "0"),
          ),
        ],
  );
}

function formatAdmitted(
  { searched, admitted }: Admission["components"][number],
  messages: AdmissionMessages,
): string {
  if (!searched) return messages.witness.tooLarge;
  return admitted.length === 0 ? messages.witness.none : messages.formatList(admitted);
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
