import type { FigureRenderer } from "@receipts/astro/views/admission/rounds.ts";
import type { Admission } from "@receipts/formats/solver/admission.ts";
import { element, type Markup, type MarkupElement, withSources } from "@receipts/markup/markup.ts";
import { renderRichText } from "@receipts/markup/rich-text.ts";
import type { AdmissionMessages } from "../i18n/en/admission.ts";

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

/**
 * Explains, for each key whose limit deferred an operation, which initial value it would need for every order to be
 * safe.
 */
export function renderIndependenceHints(
  admission: Pick<Admission, "keys">,
  messages: AdmissionMessages,
): MarkupElement | undefined {
  const paragraphs = messages
    .independence(admission)
    .map((hint) =>
      withSources(
        element("p", {}, renderRichText(hint)),
        "/keys/*/independentIff",
        "/keys/*/initial",
      ),
    );
  return paragraphs.length === 0 ? undefined : element("div", { class: "why" }, paragraphs);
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
